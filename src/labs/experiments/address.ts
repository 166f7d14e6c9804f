import type { Experiment, ParameterFault, Value, Values } from '../../experiments/experiment.ts'
import { checkValues, defaultsOf } from '../../experiments/values.ts'
import { faultLine } from './words.ts'

/** What an address asks for, as far as it can be had, and what is wrong with it. */
export interface Asked {
  readonly experiment: Experiment
  readonly values: Values
  /** Undefined where nothing is wrong. */
  readonly wrong?: { readonly title: string; readonly lines: readonly string[] }
}

/** The name of an experiment within its lab: `path-length` of `chord/path-length`. */
export function slugOf({ name }: Experiment): string {
  return name.slice(name.indexOf('/') + 1)
}

/** `path-length/nodes=1024&seed=1`: every value, so that a link holds when a default changes. */
export function addressOf(experiment: Experiment, values: Values): string {
  const query = new URLSearchParams(Object.entries(values).map(([name, value]) => [name, String(value)]))
  return `${slugOf(experiment)}/${query}`
}

/**
 * What an address asks for. It is untrusted: a value that does not fit gives way to its default.
 *
 * @param experiments those of the lab, at least one.
 */
export function askedBy(rest: string, experiments: readonly Experiment[]): Asked {
  const [slug, query] = split(rest)
  const found = experiments.find((one) => slugOf(one) === slug)
  const experiment = found ?? (experiments[0] as Experiment)
  if (found === undefined) {
    const lines = [`The available experiments are ${experiments.map(slugOf).join(', ')}.`]
    const wrong = slug === '' ? undefined : { title: `There is no experiment named ${slug.slice(0, 60)}`, lines }
    return { experiment, values: defaultsOf(experiment), wrong }
  }
  const given: Record<string, Value> = Object.fromEntries(new URLSearchParams(query))
  const faults = faultsOf(experiment, given)
  const bad = new Set(faults.map(({ path }) => path))
  const good = Object.fromEntries(Object.entries(given).filter(([name]) => !bad.has(name)))
  const checked = checkValues(experiment, good)
  const values = 'values' in checked ? checked.values : defaultsOf(experiment)
  if (faults.length === 0) return { experiment, values }
  return {
    experiment,
    values,
    wrong: { title: 'This link has invalid parameter values', lines: faults.map(faultLine) },
  }
}

/** What is wrong with values, a fault for each. */
function faultsOf(experiment: Experiment, given: Readonly<Record<string, Value>>): readonly ParameterFault[] {
  const checked = checkValues(experiment, given)
  return 'faults' in checked ? checked.faults : []
}

/** Whether these are the values that an experiment comes with, typed or not. */
export function isStandard({ parameters }: Experiment, drafts: Readonly<Record<string, Value>>): boolean {
  return parameters.every((one) => String(drafts[one.name]) === String(one.default))
}

function split(rest: string): readonly [string, string] {
  const slash = rest.indexOf('/')
  return slash < 0 ? [rest, ''] : [rest.slice(0, slash), rest.slice(slash + 1)]
}
