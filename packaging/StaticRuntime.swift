// `make portable` links this with objects that were compiled for the shared runtime. Its imports name the libraries that the static
// runtime needs in addition.
import Dispatch
import FoundationEssentials
import Synchronization
