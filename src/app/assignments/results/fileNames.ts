/** Returns `name`, or a numbered name such as "work (2).json" if it is taken. Adds the result to `taken`. */
export function claimUniqueName(name: string, taken: Set<string>): string {
  let unique = name
  for (let number = 2; taken.has(unique); number++) unique = name.replace(/(?:\.\w+)?$/, ` (${number})$&`)
  taken.add(unique)
  return unique
}
