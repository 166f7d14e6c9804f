/**
 * Parses an untrusted URL query such as `owned=6&show=load`. An invalid value is returned as undefined and adds a
 * message to `faults`.
 */
export class QueryParser {
  readonly faults: string[] = []
  readonly #values: URLSearchParams

  constructor(queryString: string) {
    this.#values = new URLSearchParams(queryString)
  }

  read<T>(name: string, parse: (text: string) => T | undefined): T | undefined {
    const text = this.#values.get(name)
    if (text === null) return undefined
    const value = parse(text)
    if (value === undefined) this.faults.push(`“${text.slice(0, 30)}” is not a valid value for “${name}”.`)
    return value
  }

  oneOf<T extends string | number>(name: string, allowed: readonly T[]): T | undefined {
    return this.read(name, (text) => allowed.find((item) => String(item) === text))
  }
}

/** Returns the integers from `from` to `to`, inclusive. */
export const integersBetween = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i)

export const typedKeys = <N extends string>(record: Readonly<Record<N, unknown>>): readonly N[] =>
  Object.keys(record) as N[]
