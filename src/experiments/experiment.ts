import type { ValidationError } from '../engine/scenario/validationError.ts'

/** The definition of one input of an experiment. Its name is also its command-line option. */
export type ExperimentParameter =
  | {
      readonly kind: 'number'
      readonly name: string
      readonly meaning: string
      readonly default: number
      readonly min: number
      readonly max: number
      /** Whether only integers are allowed. */
      readonly integer?: boolean
      /** If set, this parameter has an effect only while the other parameter has the given value. */
      readonly only?: { readonly parameter: string; readonly value: ParameterValue }
    }
  | {
      readonly kind: 'choice'
      readonly name: string
      readonly meaning: string
      readonly default: string
      readonly options: readonly string[]
    }
  | { readonly kind: 'switch'; readonly name: string; readonly meaning: string; readonly default: boolean }
  /** A text file. The page offers only the listed options, and the command line accepts any file. */
  | {
      readonly kind: 'file'
      readonly name: string
      readonly meaning: string
      readonly default: string
      readonly options: readonly string[]
    }

export type ParameterValue = number | string | boolean
export type ParameterValues = Readonly<Record<string, ParameterValue>>

/** One curve of a chart, with its points sorted by x. */
export interface ExperimentSeries {
  /** The identifier in JSON and CSV results. Programs depend on it, so a released name never changes. */
  readonly name: string
  /** The text that readers see in place of the name. It may change in any release. */
  readonly label?: string | undefined
  readonly points: readonly (readonly [x: number, y: number])[]
}

/** Returns the text that readers see for a series or a reference. */
export function seriesLabel({ name, label }: Pick<ExperimentSeries, 'name' | 'label'>): string {
  return label ?? name
}

/** Published measurements or a theoretical curve, drawn on top of the measured series. */
export interface ReferenceSeries extends ExperimentSeries {
  /** The paper with its figure or table number, or the formula. */
  readonly source: string
}

export interface ExperimentResult {
  readonly name: string
  readonly parameters: ParameterValues
  readonly summary: Readonly<Record<string, number>>
  readonly series: readonly ExperimentSeries[]
  readonly reference: readonly ReferenceSeries[]
  /** A sentence that is needed to interpret the numbers, for example that there was nothing to measure. */
  readonly note?: string
}

/** The value of a summary metric that a paper measured or derived for certain parameter values. */
export interface PublishedMetric {
  readonly figure: string
  readonly value: number
  /** The paper with its section or table. */
  readonly source: string
  /** The parameter values that the published value applies to. Parameters that are not listed can have any value. */
  readonly when: ParameterValues
  /** An explanation of why even an exact measurement differs from the published value. */
  readonly note?: string
}

/** The label, scale and range of a chart axis. */
export interface ExperimentAxis {
  /** The axis label with its unit, such as `Nodes` or `Latency (ms)`. */
  readonly label: string
  readonly scale: 'linear' | 'log2' | 'log10'
  /** Fixed ends of the axis, such as 0 and 1 for a probability. If omitted, the data determines them. */
  readonly from?: number
  readonly to?: number
}

/** Describes a chart for the result of one run, including which series and references it shows. */
export interface ExperimentChartSpec {
  readonly title: string
  readonly x: ExperimentAxis
  readonly y: ExperimentAxis
  /**
   * `bars` is a histogram of integer values. In a bar chart, a reference with two points at the same x is drawn as a
   * vertical line.
   */
  readonly kind: 'line' | 'bars'
  /** The names of the series and references to show. They are drawn in the order of the result. */
  readonly shows: readonly string[]
}

/** Runs an experiment for several values of one parameter, and plots summary metrics against that parameter. */
export interface ParameterSweep {
  /** For example, `Mean path length vs. number of nodes`. */
  readonly title: string
  readonly parameter: string
  readonly values: readonly ParameterValue[]
  /** The summary metrics to plot, one curve each. */
  readonly figures: readonly {
    readonly figure: string
    /** The name and the label of the curve, as in `ExperimentSeries`. */
    readonly name: string
    readonly label?: string
    /**
     * The index of this metric's published curve in `reference`. If the sweep plots only one metric, all published
     * curves belong to it.
     */
    readonly referenceIndex?: number | undefined
  }[]
  readonly x: ExperimentAxis
  readonly y: ExperimentAxis
  /** Published measurements or theoretical curves over the same parameter. */
  readonly reference: readonly ReferenceSeries[]
  /** Values that the sweep forces for other parameters, such as fewer lookups per point. */
  readonly fixed?: ParameterValues
  /**
   * The limit at which measuring stops, and what reaching it means. A metric that reaches the limit is not a real value
   * and gets no point.
   */
  readonly cutOff?: { readonly at: number; readonly means: string }
}

/**
 * The callbacks that the caller gives to a running experiment, for progress reports, cancellation and reading files.
 */
export interface ExperimentCallbacks {
  /** Reports the fraction of the work that is done, from 0 to 1. */
  progress(share: number): void
  cancelled(): boolean
  /** Reads the text of a file parameter. Rejects with a message for the user. */
  read?(file: string): Promise<string>
}

/** A measurement that runs without visualization, with its parameters, charts and sweeps. */
export interface Experiment {
  /** For example, `chord/path-length`. */
  readonly name: string
  readonly title: string
  /** A short description of what is measured. */
  readonly summary: string
  readonly parameters: readonly ExperimentParameter[]
  /** A description of each summary metric, including its unit. */
  readonly figures?: Readonly<Record<string, string>>
  /**
   * Published values for the metrics of a single run. Values that a sweep already has as references are not repeated
   * here.
   */
  readonly published?: readonly PublishedMetric[]
  readonly charts: readonly ExperimentChartSpec[]
  readonly sweeps?: readonly ParameterSweep[]
  /** Checks constraints between parameters. It is called only if each value is valid by itself. */
  validate?(values: ParameterValues): readonly ParameterValidationError[]
  /**
   * Runs the experiment. The same values give the same result. Rejects with `ExperimentCanceledError` if `control`
   * reports a cancellation.
   */
  run(values: ParameterValues, control: ExperimentCallbacks): Promise<ExperimentResult>
}

/** Thrown when an experiment is canceled before it finishes. */
export class ExperimentCanceledError extends Error {
  constructor() {
    super('The experiment was canceled')
  }
}

/** Yields to the event loop during a long computation. `share` is the progress from 0 to 1. */
export type YieldToEventLoop = (share: number) => Promise<void>

/** How long an experiment may block its thread before it yields, in milliseconds of real time. */
const TIME_SLICE_ms = 40

/**
 * Returns a function for a long computation to await regularly with its progress from 0 to 1. Once per time slice, that
 * function reports the progress, yields to the event loop, and throws `ExperimentCanceledError` if the experiment was
 * canceled.
 */
export function createYieldToEventLoop({ progress, cancelled }: ExperimentCallbacks): YieldToEventLoop {
  let last = performance.now()
  return async (share) => {
    if (performance.now() - last < TIME_SLICE_ms) return
    progress(share)
    await new Promise((resume) => setTimeout(resume, 0))
    if (cancelled()) throw new ExperimentCanceledError()
    last = performance.now()
  }
}

/** The requirement that a value fails. The page formats it differently from the command line. */
type ParameterRequirement =
  /** The value violates the type or the bounds of the parameter itself. */
  | { readonly kind: 'domain'; readonly parameter: ExperimentParameter }
  | { readonly kind: 'maximum'; readonly limit: string }
  | { readonly kind: 'maximumParameter'; readonly max: number; readonly parameter: string }
  | { readonly kind: 'other'; readonly expected: string }

/** A validation error of a parameter. Without a requirement, the page shows its `text`. */
export interface ParameterValidationError extends ValidationError {
  readonly requirement?: ParameterRequirement
}
