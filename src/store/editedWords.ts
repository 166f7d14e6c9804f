import { findLine } from '../engine/record/narrate.ts'
import type { Action, Scenario } from '../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../protocols/registry.ts'

const LIST = new Intl.ListFormat('en-GB')

/** The longest title that a scenario may have, as its schema has it. */
const MAX_TITLE = 120

/** A change of a parameter: what it is now, and what it was; a parameter that was not there before has been nothing. */
interface Change {
  /** The parameter's name, or the id of a line of the listing. */
  readonly name: string
  readonly now: string
  readonly before: string | undefined
}

/**
 * An edited scenario with a title and a summary that are true of it: they say what was changed. What the original says
 * of its own run is not repeated, because nobody can know whether it holds for this one.
 */
export function inWords(protocol: AnyProtocol, edited: Scenario, original: Scenario): Scenario {
  const changes = [...changesBetween(protocol, edited, original), ...putBack(protocol, edited, original)]
  const from = `“${original.title}”`
  if (changes.length === 0) {
    return {
      ...edited,
      title: `${from} with your actions`,
      summary: `This is ${from} with your own actions added.`,
    }
  }
  const whole = `${LIST.format(changes.map(({ now }) => now))} in ${from}`
  return {
    ...edited,
    title: whole.length <= MAX_TITLE ? whole : `${changes.length} changes in ${from}`,
    summary: `This is ${from}, but ${withAndWithout(changes, edited)}.`,
  }
}

/** "with 3 servers and seed 2, and without “…”". */
function withAndWithout(changes: readonly Change[], { without = [] }: Scenario): string {
  const lacking = changes.filter(({ name }) => without.includes(name)).map(changeText)
  const having = changes.filter(({ name }) => !without.includes(name)).map(changeText)
  return [having.length > 0 && `with ${LIST.format(having)}`, LIST.format(lacking)].filter(Boolean).join(', and ')
}

/** Lines that the original leaves out or bends, and that are as written again. */
function putBack(protocol: AnyProtocol, edited: Scenario, original: Scenario): Change[] {
  const bent = bentLines(protocol, edited)
  return Object.keys(bentLines(protocol, original))
    .filter((line) => !(line in bent))
    .map((line) => ({
      name: line,
      now: `“${findLine(protocol.listing(edited), line)?.line.text ?? line}” restored`,
      before: undefined,
    }))
}

export function changesBetween(protocol: AnyProtocol, edited: Scenario, original: Scenario): Change[] {
  const old = parametersOf(protocol, original)
  return Object.entries(parametersOf(protocol, edited)).flatMap(([name, now]) =>
    now === old[name] ? [] : [{ name, now, before: old[name] }],
  )
}

/** What a user can set of a scenario, by name: the lab's own parameters, and those that every run has. */
function parametersOf(protocol: AnyProtocol, scenario: Scenario): Readonly<Record<string, string>> {
  const { latency_ms: delay } = scenario.network
  const mean = typeof delay === 'number' ? delay : delay.kind === 'exponential' ? delay.mean : undefined
  return {
    ...protocol.parameters?.(scenario),
    ...(mean === undefined ? {} : { delay: `a delay of ${mean} ms` }),
    seed: `seed ${scenario.seed}`,
    ...bentLines(protocol, scenario),
  }
}

/** Lines that are left out or have another form: "without “succ.notify(n)”". */
function bentLines(protocol: AnyProtocol, { without = [], instead = {}, ...whole }: Scenario): Record<string, string> {
  const bends = protocol.format.bends ?? []
  if (without.length + Object.keys(instead).length === 0) return {}
  const lines = new Map(protocol.listing(whole).flatMap((one) => one.lines.map(({ id, text }) => [id, text])))
  const gone = without.map((line) => [line, `without “${lines.get(line) ?? line}”`])
  const bent = Object.entries(instead).map(([line, form]) => [
    line,
    `“${bends.find((bend) => bend.line === line)?.instead?.[form] ?? form}”`,
  ])
  return Object.fromEntries([...gone, ...bent])
}

/** "W = 3 instead of 1", "4 agents instead of 3", "a leader instead of quorums of W and R". */
function changeText({ now, before }: Change): string {
  if (before === undefined) return now
  const [words, others] = [now.split(' '), before.split(' ')]
  const other = others.find((word, i) => word !== words[i]) ?? ''
  return `${now} instead of ${/^\d/.test(other) ? other : before}`
}

/** Whether a scenario runs as the original does: its values are the same, and its actions too. Marks are words. */
export function runsAs(scenario: Scenario, original: Scenario): boolean {
  return (
    valuesOf(scenario) === valuesOf(original) &&
    scenario.actions.length === original.actions.length &&
    scenario.actions.every((action, i) => deedOf(action) === deedOf(original.actions[i] as Action))
  )
}

/** Scenarios are plain data, read by the same schema: equal JSON is equal data. */
export const valuesOf = ({ seed, network, config, until_ms, without = [], instead = {} }: Scenario) =>
  JSON.stringify([seed, network, config, until_ms, without, instead])

/** What an action does, without the numbers and names of steps and messages, which another run has moved. */
function deedOf(action: Action): string {
  const {
    mark: _mark,
    mark_id: _markId,
    at_step,
    at_event: _event,
    message: _message,
    message_name: _name,
    ...deed
  } = action
  return JSON.stringify([at_step !== undefined, deed])
}
