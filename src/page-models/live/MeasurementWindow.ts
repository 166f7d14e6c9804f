import { extent, mean, median, sum } from 'd3-array'

/** The values that a live system measured during one sampling interval, by name. */
export type LiveSample = ReadonlyMap<string, readonly number[]>

/** Statistics over consecutive samples. */
export class MeasurementWindow {
  readonly #samples: readonly LiveSample[]
  readonly #duration_s: number

  constructor(samples: readonly LiveSample[], sample_s: number) {
    this.#samples = samples
    this.#duration_s = samples.length * sample_s
  }

  mean(name: string): number | undefined {
    return mean(this.#valuesOf(name))
  }

  median(name: string): number | undefined {
    return median(this.#valuesOf(name))
  }

  extent(name: string): [min: number, max: number] | [undefined, undefined] {
    return extent(this.#valuesOf(name))
  }

  /** Returns the mean of values from 0 to 1 as a percentage. */
  percent(name: string): number | undefined {
    const fraction = this.mean(name)
    return fraction === undefined ? undefined : 100 * fraction
  }

  perSecond(name: string): number {
    return sum(this.#valuesOf(name)) / this.#duration_s
  }

  #valuesOf(name: string): number[] {
    // `concat` copies whole arrays, which is many times faster than `flatMap`.
    return ([] as number[]).concat(...this.#samples.map((sample) => sample.get(name) ?? []))
  }
}
