import { isMessageAction } from '../../engine/run/commonActions.ts'
import { withoutGuessedSubjects } from '../../engine/scenario/guessedSubjects.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import { capitalize, LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import { findPseudocodeLine } from '../stepSentence.ts'
import type { AnyProtocol } from './labStory.ts'

/** The scenario schema rejects longer titles. */
const MAX_TITLE_LENGTH = 120

/** The new and old value of a parameter, as text. `before` is undefined if the original did not have the parameter. */
interface ParameterChange {
  /** The parameter's name, or the id of a line of pseudocode. */
  readonly name: string
  readonly now: string
  readonly before: string | undefined
}

/**
 * Gives an edited scenario a title and a summary that list the changes. The original summary is dropped, because it may
 * not be true of the edited run.
 */
export function withTitleDescribingEdits(protocol: AnyProtocol, edited: Scenario, original: Scenario): Scenario {
  const changes = [
    ...findEditedScenarioParameters(protocol, edited, original),
    ...restoredLines(protocol, edited, original),
  ]
  const from = `“${original.title}”`
  if (hasEditedCode(protocol, edited, original)) {
    const change = protocol.display?.nameCodeChange?.(edited, original)
    if (change !== undefined)
      return { ...edited, title: `${change}: ${from}`, summary: `This is ${from} with a changed program.` }
    const title = `Your code, based on ${from}`
    return { ...edited, title, summary: 'This run shows your code. Step forward to watch the nodes run it.' }
  }
  if (changes.length === 0) {
    return { ...edited, title: `${from} with your actions`, summary: `This is ${from} with your own actions added.` }
  }
  // A symbol, as in "k = 3", and a name, as in "w1", keep their case.
  const whole = `${LIST_WITHOUT_SERIAL_COMMA.format(changes.map(({ now }) => now))} in ${from}`.replace(
    /^[a-z]+ (?!=)/,
    capitalize,
  )
  return {
    ...edited,
    title: whole.length <= MAX_TITLE_LENGTH ? whole : `${changes.length} changes in ${from}`,
    summary: `This is ${from}, but ${formatChanges(changes, edited)}.`,
  }
}

/** Whether the user has changed the code of a scenario. If so, any text that describes the original may be false. */
export function hasEditedCode({ display }: AnyProtocol, edited: Scenario, original: Scenario): boolean {
  return display?.editableCode?.(edited) !== display?.editableCode?.(original)
}

/** Formats changes as, for example, "with 3 servers and seed 2, and without “…”". */
function formatChanges(changes: readonly ParameterChange[], { without = [] }: Scenario): string {
  const lacking = changes.filter(({ name }) => without.includes(name)).map(formatChange)
  const having = changes.filter(({ name }) => !without.includes(name)).map(formatChange)
  return [
    having.length > 0 && `with ${LIST_WITHOUT_SERIAL_COMMA.format(having)}`,
    LIST_WITHOUT_SERIAL_COMMA.format(lacking),
  ]
    .filter(Boolean)
    .join(', and ')
}

/** Returns the lines of code that the original disables or mutates and that the edit has restored. */
function restoredLines(protocol: AnyProtocol, edited: Scenario, original: Scenario): ParameterChange[] {
  const mutated = mutatedLines(protocol, edited)
  return Object.keys(mutatedLines(protocol, original))
    .filter((line) => !(line in mutated))
    .map((line) => ({
      name: line,
      now: `“${pseudocodeLineText(protocol, edited, line)}” restored`,
      before: undefined,
    }))
}

export function findEditedScenarioParameters(
  protocol: AnyProtocol,
  edited: Scenario,
  original: Scenario,
): ParameterChange[] {
  const old = parametersOf(protocol, original)
  // A parameter such as `frameworks/C` describes one item of a list. For a new item, the list's own change says enough.
  const isOfNewItem = (name: string) => !(name in old) && name.replace(/\/.*/, '') in old
  return Object.entries(parametersOf(protocol, edited)).flatMap(([name, now]) =>
    now === old[name] || isOfNewItem(name) ? [] : [{ name, now, before: old[name] }],
  )
}

/** Returns the text for each parameter that a user can set: the lab's parameters and those common to all runs. */
function parametersOf(protocol: AnyProtocol, scenario: Scenario): Readonly<Record<string, string>> {
  const { latency_ms: delay } = scenario.network
  const mean = typeof delay === 'number' ? delay : delay.kind === 'exponential' ? delay.mean : undefined
  return {
    ...protocol.display?.parameters?.(scenario),
    ...(mean === undefined ? {} : { delay: `a delay of ${mean} ms` }),
    fifo: scenario.network.fifo ? 'FIFO channels' : 'channels that reorder messages',
    seed: `seed ${scenario.seed}`,
    ...mutatedLines(protocol, scenario),
  }
}

const pseudocodeLineText = (protocol: AnyProtocol, scenario: Scenario, line: string): string =>
  findPseudocodeLine(protocol.listing(scenario), line)?.line.text ?? line

/** Returns the text for each disabled or mutated line of code, such as "without “succ.notify(n)”". */
function mutatedLines(
  protocol: AnyProtocol,
  { without = [], instead = {}, ...whole }: Scenario,
): Record<string, string> {
  const mutations = protocol.format.mutations ?? []
  const disabled = without.map((line) => [line, `without “${pseudocodeLineText(protocol, whole, line)}”`])
  const mutated = Object.entries(instead).map(([line, form]) => [
    line,
    `“${mutations.find((mutation) => mutation.line === line)?.instead?.[form] ?? form}”`,
  ])
  return Object.fromEntries([...disabled, ...mutated])
}

/**
 * Formats a change as, for example, "W = 3 instead of 1", "4 agents instead of 3" or "a leader instead of quorums of W
 * and R".
 */
function formatChange({ now, before }: ParameterChange): string {
  if (before === undefined) return now
  const [words, others] = [now.split(' '), before.split(' ')]
  const other = others.find((word, i) => word !== words[i]) ?? ''
  return `${now} instead of ${/^\d/.test(other) ? other : before}`
}

/**
 * Whether a scenario has the same parameters and actions as the original. Ignores the actions' `mark` labels, which are
 * only text.
 */
export function producesSameRun(scenario: Scenario, original: Scenario): boolean {
  return (
    serializeRunParameters(scenario) === serializeRunParameters(original) &&
    scenario.actions.map(serializeScenarioAction).join() === original.actions.map(serializeScenarioAction).join() &&
    // With the same settings, the messages have the same IDs, so a fault on another ID hits another message.
    haveSameJsonText(listHitMessages(scenario), listHitMessages(original))
  )
}

const listHitMessages = ({ actions }: Scenario) => actions.filter(isMessageAction).map(({ message }) => message)

type KeySteps = Scenario['beats']

const withoutSubjects = (keySteps: KeySteps) => keySteps?.map((keyStep) => ({ ...keyStep, subjects: undefined }))

/** A copy from an earlier release has only guessed subjects, and still counts as the same. */
export const areSameKeySteps = (copy: KeySteps, original: KeySteps): boolean =>
  copy === original ||
  haveSameJsonText(copy, original) ||
  haveSameJsonText(copy?.map(withoutGuessedSubjects), withoutSubjects(original))

/**
 * Returns the first step at which a scenario's key steps may be false, or `Infinity`. An edited built-in scenario is
 * compared with its original, because a scenario from a link lacks the field `changed_at_step`.
 */
export function findFirstOutdatedStep(scenario: Scenario, builtIn: Scenario | undefined): number {
  // An earlier release may have worded the same key steps differently.
  const listEvents = ({ beats = [] }: Scenario) => beats.map(({ at }) => at).join()
  if (builtIn && listEvents(scenario) === listEvents(builtIn) && producesSameRun(scenario, builtIn)) return Infinity
  const hasSameKeySteps = builtIn !== undefined && areSameKeySteps(scenario.beats, builtIn.beats)
  return hasSameKeySteps && !producesSameRun(scenario, builtIn) ? 0 : (scenario.changed_at_step ?? Infinity)
}

/**
 * Serializes the parameters for comparison. Scenarios are plain data parsed by one schema, so equal data gives equal
 * JSON. The notation changes only how a run is written.
 */
export const serializeRunParameters = ({ seed, network, config, until_ms, without = [], instead = {} }: Scenario) =>
  JSON.stringify([seed, network, { ...(config as object), notation: undefined }, until_ms, without, instead])

/** Returns the field `config.notation`, for comparison. */
export const serializeNotation = ({ config }: Scenario): string =>
  JSON.stringify((config as { readonly notation?: unknown }).notation ?? {})

/**
 * Serializes an action for comparison. Omits the numbers and names of steps and messages, which differ between runs.
 */
export function serializeScenarioAction(action: ScenarioAction): string {
  const {
    mark: _mark,
    mark_id: _markId,
    at_step,
    at_event: _event,
    message: _message,
    message_name: _name,
    ...rest
  }: ScenarioAction & { message?: unknown; message_name?: unknown } = action
  return JSON.stringify([at_step !== undefined, rest])
}
