/** Two runs can be on the page at once. */
const MAX_RESULTS = 2

/** Reuses a recent result while the arguments are the same objects. A scene uses it for parts that outlast a step. */
export function memoizeLast<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  let recent: readonly { readonly args: Args; readonly result: Result }[] = []
  return (...args) => {
    const known = recent.find((one) => one.args.length === args.length && one.args.every((arg, i) => arg === args[i]))
    const entry = known ?? { args, result: compute(...args) }
    recent = [entry, ...recent.filter((other) => other !== entry)].slice(0, MAX_RESULTS)
    return entry.result
  }
}
