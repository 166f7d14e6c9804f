import type { Fault } from '../engine/scenario/fault.ts'

/** One value that an experiment is run with. Names are those of the command line. */
export type Parameter =
  | {
      readonly kind: 'number'
      readonly name: string
      readonly meaning: string
      readonly default: number
      readonly min: number
      readonly max: number
      /** Whole numbers only. */
      readonly integer?: boolean
      /** It means something only where another parameter has this value. */
      readonly only?: { readonly parameter: string; readonly value: Value }
    }
  | {
      readonly kind: 'choice'
      readonly name: string
      readonly meaning: string
      readonly default: string
      readonly options: readonly string[]
    }
  | { readonly kind: 'switch'; readonly name: string; readonly meaning: string; readonly default: boolean }
  /** A text file: on the page one of the options, on the command line any. */
  | {
      readonly kind: 'file'
      readonly name: string
      readonly meaning: string
      readonly default: string
      readonly options: readonly string[]
    }

export type Value = number | string | boolean
export type Values = Readonly<Record<string, Value>>

/** A line of a chart: points in the order of x. */
export interface Series {
  /** The identifier in JSON and CSV results. Programs depend on it, so a released name never changes. */
  readonly name: string
  /** The text that readers see in place of the name. It may change in any release. */
  readonly label?: string | undefined
  readonly points: readonly (readonly [x: number, y: number])[]
}

/** The text that readers see for a series or a reference. */
export function labelOf({ name, label }: Pick<Series, 'name' | 'label'>): string {
  return label ?? name
}

/** What others measured or derived, to be drawn over the series. */
export interface Reference extends Series {
  /** The paper with its figure or table, or the formula. */
  readonly source: string
}

export interface ExperimentResult {
  readonly name: string
  readonly parameters: Values
  readonly summary: Readonly<Record<string, number>>
  readonly series: readonly Series[]
  readonly reference: readonly Reference[]
  /** What a reader of the figures must know, as a sentence: such as that there was nothing to measure. */
  readonly note?: string
}

/** A figure that others measured or derived at certain values. */
export interface PublishedFigure {
  readonly figure: string
  readonly value: number
  /** The paper with its section or table. */
  readonly source: string
  /** The values that it holds for; of other parameters any. */
  readonly when: Values
  /** Why an exact measurement differs from it. */
  readonly note?: string
}

/** How values lie along an axis. */
export interface Axis {
  /** With its unit: `nodes`, `t, ms after the put`. */
  readonly label: string
  readonly scale: 'linear' | 'log2' | 'log10'
  /** Ends of the axis where the data should not decide, such as 0 and 1 of a probability. */
  readonly from?: number
  readonly to?: number
}

/** A picture of the result of one run: which of its series and references stand in it. */
export interface Chart {
  readonly title: string
  readonly x: Axis
  readonly y: Axis
  /** `bars`: shares of whole numbers; a reference over bars with two points of one x is an upright line. */
  readonly kind: 'line' | 'bars'
  /** Names of the series and references that it shows, in the order of the result. */
  readonly shows: readonly string[]
}

/** The same experiment over several values of one parameter, drawn as curves of figures of its summary. */
export interface Sweep {
  /** Such as `Mean path against the number of nodes`. */
  readonly title: string
  readonly parameter: string
  readonly values: readonly Value[]
  /** The figures of the summary that become curves. */
  readonly figures: readonly {
    readonly figure: string
    /** The name and the label of the curve, as in `Series`. */
    readonly name: string
    readonly label?: string
    /** The index of its published curve in `reference`. If a sweep has only one figure, all curves belong to it. */
    readonly referenceIndex?: number | undefined
  }[]
  readonly x: Axis
  readonly y: Axis
  /** What others measured or derived, over the same parameter. */
  readonly reference: readonly Reference[]
  /** Values of other parameters that the sweep wants, such as fewer lookups a point. */
  readonly fixed?: Values
  /** Where measuring stops, and what it means to get there. A figure that does is no value, and has no point. */
  readonly cutOff?: { readonly at: number; readonly means: string }
}

/** What whoever started an experiment does for it: follows it, ends it, and reads the files that it asks for. */
export interface Control {
  /** How much of the work is done, 0..1. */
  progress(share: number): void
  cancelled(): boolean
  /** The text of a file, for an experiment that has one as a parameter. Rejects with words for the user. */
  read?(file: string): Promise<string>
}

/** A parameter sweep or a measurement, run through the engine. */
export interface Experiment {
  /** Such as `chord/path-length`. */
  readonly name: string
  readonly title: string
  /** One sentence: what is measured. */
  readonly summary: string
  readonly parameters: readonly Parameter[]
  /** What the figures of the summary are, with their units. */
  readonly figures?: Readonly<Record<string, string>>
  /** What others give for figures of one run; what sweeps draw over their curves is not repeated. */
  readonly published?: readonly PublishedFigure[]
  readonly charts: readonly Chart[]
  readonly sweeps?: readonly Sweep[]
  /** What is wrong between values that are right one by one. */
  faults?(values: Values): readonly ParameterFault[]
  /** The same values give the same result. Rejects with `Cancelled` when the control says so. */
  run(values: Values, control: Control): Promise<ExperimentResult>
}

/** The experiment was ended before it was done. */
export class Cancelled extends Error {
  constructor() {
    super('The experiment was canceled')
  }
}

/** A number parameter of values that were checked. */
export function numberOf(values: Values, name: string): number {
  return values[name] as number
}

/** How long an experiment may keep its thread before others get their turn, in milliseconds of real time. */
const TURN_ms = 40

/**
 * Makes the rests of a long computation. `await rest(share)` reports progress, lets other work of the thread have
 * its turn now and then, and throws `Cancelled` when the experiment is to end.
 */
export function rests({ progress, cancelled }: Control): (share: number) => Promise<void> {
  let last = performance.now()
  return async (share) => {
    if (performance.now() - last < TURN_ms) return
    progress(share)
    await new Promise((resume) => setTimeout(resume, 0))
    if (cancelled()) throw new Cancelled()
    last = performance.now()
  }
}

/** The requirement that a value fails. The page formats it differently from the command line. */
export type Requirement =
  /** The type and the bounds of the parameter itself. */
  | { readonly kind: 'domain'; readonly parameter: Parameter }
  | { readonly kind: 'maximum'; readonly limit: string }
  | { readonly kind: 'maximumParameter'; readonly max: number; readonly parameter: string }
  | { readonly kind: 'other'; readonly expected: string }

/** A validation error of a parameter. Without a requirement, the page shows its `text`. */
export interface ParameterFault extends Fault {
  readonly requirement?: Requirement
}
