/* The order of the functions in a release. Linux maps at least 64 KiB around each function that runs, so one small helper
   keeps all its neighbours resident. The patterns are those of Swift's name mangling; a function that matches none stays in place. */
SECTIONS {
  /* A console runs few of these: the parts of async functions, assignments of generic values, encoders, and the handlers of other screens. */
  .text.rare : {
    *(.text.$s*T[QY][0-9]_ .text.$s*T[QY][0-9][0-9]_ .text.$s*w[ct]a .text.$s*6encode2to*)
    *(.text.$s12EaselConsole*7perform* .text.$s12EaselConsole*6handle* .text.$s12EaselConsole*7receive*)
  }
  .text.shared : {
    /* What runs once: the initializers of globals, and the accessors of witness tables and types. */
    *(.text.$s*_WZ .text.$s*vau .text.$s*W[lb] .text.$s*Ma)
    /* Helpers that the compiler writes into every module that needs them, of which the linker keeps the first. */
    *(.text.$s*WO? .text.$s*Tm .text.$s*w?? .text.$s*TA .text.$s*TA.* .text.objectdestroy* .text._*swift_* .text.$s[sS]*)
    *(.text.$s10EaselModel*)
  }
} INSERT BEFORE .text;
