import type { Protocol } from '../run/protocol.ts'
import { resultSnapshotOfFrame } from '../run/resultSnapshot.ts'
import type { Scenario, ScenarioKeyStep } from '../scenario/scenario.ts'
import { formatDidYouMean } from '../text/didYouMean.ts'
import type { Recording } from './recording.ts'

/** A longer run is sampled at equal distances, because each result needs the state of all nodes. */
const MAX_SEARCHED_STEPS = 500

const splitIntoNames = (text: string): string[] => text.match(/[\p{L}\p{N}_]+/gu) ?? []

/** Also lists the fields that have no value yet, which JSON would omit. */
const listNames = (value: unknown): string[] =>
  splitIntoNames(JSON.stringify(value, (_, item) => item ?? null).replaceAll(/\\[nt]/g, ' '))

export interface UnknownCheckPath {
  readonly text: string
  /** Whether the run has a similar name. Otherwise, the path may be an optional field that this run never sets. */
  readonly isMisspelled: boolean
}

/**
 * Returns, for each key step, the checks that expect null at a path with an unknown name. A missing value is null, so
 * the result at the key step cannot tell a missing replica from a typing error. The whole run can: a misspelled name
 * occurs neither in the scenario nor in the result at any step.
 */
export function findUnknownCheckPaths<S>(
  protocol: Pick<Protocol<S, never, never, never>, 'suite' | 'result'>,
  scenario: Scenario,
  recording: Recording<S>,
  keySteps: readonly Pick<ScenarioKeyStep, 'check'>[],
): UnknownCheckPath[][] {
  const paths = keySteps.map(({ check }) => check.filter(({ equals }) => equals === null).map(({ path }) => path))
  // An index or ID past the end of a list is not a typing error.
  const wanted = paths
    .flat()
    .flatMap(splitIntoNames)
    .filter((name) => !/^(\d.*|last|length)$/.test(name))
  if (wanted.length === 0) return paths.map(() => [])
  const known = new Set(listNames([scenario.config, scenario.actions]))
  const isUnknown = (name: string) => !known.has(name) && wanted.includes(name)
  const stride = Math.ceil((recording.length + 1) / MAX_SEARCHED_STEPS)
  for (let step = recording.length; step >= 0 && wanted.some(isUnknown); step -= stride)
    for (const name of listNames(resultSnapshotOfFrame(protocol, recording.frame(step)))) known.add(name)
  return paths.map((ofKeyStep) =>
    ofKeyStep.flatMap((path) => {
      const name = splitIntoNames(path).find(isUnknown)
      if (name === undefined) return []
      const suggestion = formatDidYouMean(name, [...known])
      const text = `${path} is always null, because this run has nothing named ${JSON.stringify(name)}.`
      return [{ text: suggestion ? `${text} ${suggestion}` : text, isMisspelled: suggestion !== undefined }]
    }),
  )
}

/** Returns one warning for each check of the scenario's key steps that has an unknown name in its path. */
export const unknownCheckPathWarnings = <S>(
  protocol: Pick<Protocol<S, never, never, never>, 'suite' | 'result'>,
  scenario: Scenario,
  recording: Recording<S>,
): string[] =>
  findUnknownCheckPaths(protocol, scenario, recording, scenario.beats ?? []).flatMap((found, i) =>
    found.map(({ text }) => `beats[${i}].check: ${text}`),
  )
