/* The order of the functions in a release. Linux maps at least 64 KiB around each function that runs, so one small helper
   keeps all its neighbours resident. The patterns are those of Swift's name mangling; a function that matches none stays in place. */
SECTIONS {
  /* A console runs few of these. */
  .text.rare : {
    /* The parts of async functions, assignments of generic values, and encoders. */
    *(.text.$s*T[QY][0-9]_ .text.$s*T[QY][0-9][0-9]_ .text.$s*w[ct]a .text.$s*6encode2to*)
    /* Sendable closures, which are mostly the engine's steps and tasks, and the plans for hosts. */
    *(.text.$s*Yb*U*_ .text.$s*Yb*U*_T* .text.$s*8HostPlan*)
    /* The handlers of each screen and request, and the sorting of each type. */
    *(.text.$s12EaselConsole*7perform* .text.$s12EaselConsole*6handle* .text.$s12EaselConsole*7receive*)
    *(.text.$s9EaselSite*6handle*)
    *(.text.$s*Sort* .text.$s*sort* .text.$s*_merge*)
  }
  .text.shared : {
    /* What runs once: the initializers of globals, and the accessors of witness tables and types. */
    *(.text.$s*_WZ .text.$s*vau .text.$s*W[lbI] .text.$s*Ma)
    /* Helpers that the compiler writes into every module that needs them, of which the linker keeps the first. */
    *(.text.$s*WO? .text.$s*Tm .text.$s*w?? .text.$s*TA .text.$s*TA.* .text.objectdestroy* .text._*swift_* .text.$s[sS]*)
    *(.text.$s*WOi*_ .text..L__unnamed* .text.$s10EaselModel*)
    /* The console's frame and its main pages. */
    *(.text.$s12EaselConsole0B3App* .text.$s12EaselConsole*Overview* .text.$s12EaselConsole*Host*)
  }
} INSERT BEFORE .text;
