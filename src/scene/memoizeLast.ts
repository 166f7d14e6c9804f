/** Reuses the last result while the arguments are the same objects. A scene uses it for parts that outlast a step. */
export function memoizeLast<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
): (...args: Args) => Result {
  let last: { readonly args: Args; readonly result: Result } | undefined
  return (...args) => {
    if (last?.args.length !== args.length || last.args.some((arg, i) => !Object.is(arg, args[i])))
      last = { args, result: compute(...args) }
    return last.result
  }
}
