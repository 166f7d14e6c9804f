/** An interpreter that is loaded on demand, because it is large (about 0.5 MB). */
interface LazyInterpreter<Interpreter> {
  /** Loads the interpreter once. After a failure, the next call tries again. */
  load(): Promise<void>
  /** Returns the interpreter to synchronous code, such as a handler. Throws unless `load` has finished. */
  get(): Interpreter
}

export function createLazyInterpreter<Interpreter>(create: () => Promise<Interpreter>): LazyInterpreter<Interpreter> {
  let interpreter: Interpreter | undefined
  let loading: Promise<Interpreter> | undefined
  return {
    async load() {
      loading ??= create()
      try {
        interpreter = await loading
      } catch (error) {
        loading = undefined
        throw error
      }
    },
    get() {
      if (interpreter === undefined) throw new Error('The JavaScript interpreter is not loaded')
      return interpreter
    },
  }
}
