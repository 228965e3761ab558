/* The compiler writes a hash of its input into each object, to skip work in its next run. The hash differs between two checkouts, and so
   would the programs and their build ids. Nothing reads it in a program. */
SECTIONS {
  /DISCARD/ : { *(.swift_modhash) }
} INSERT BEFORE .text;
