// Built-in lessons with a user's changes, explained as the page explains a branch or an edit.

import * as fc from 'fast-check'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { remapUserActionsByEventName } from '../../src/engine/run/realignActions.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { validateScenario } from '../../src/engine/scenario/parse.ts'
import { actionsBeforeStep, toScenarioDocument } from '../../src/engine/scenario/scenario.ts'
import { measureOutcome } from '../../src/narration/causes/measureOutcome.ts'
import { reportOutcome } from '../../src/narration/causes/runAnalysis.ts'
import { withExperiments } from '../../src/narration/causes/runExperiments.ts'
import { getLoadedProtocol, scenarioFormats } from '../../src/narration/registry.ts'
import { concludeRun, countWords, MAX_CONCLUSION_WORDS } from '../../src/narration/story/concludeRun.ts'
import { formatConclusionOpening } from '../../src/narration/story/conclusionOpening.ts'
import { explainFinishedRun } from '../../src/narration/story/explainRun.ts'
import { createFinishedRun } from '../../src/narration/story/finishedRun.ts'
import { areSameValue, findOutcomeValue, formatReading } from '../../src/narration/story/outcome.ts'
import { publicScenario, read, recorded, withPublicFiles } from './scenarios.ts'

/**
 * Runs a lesson with changes. As on the page, an action with `at_step` discards the later ones, and the run goes on
 * until the consequence shows. `edit` changes the scenario in any other way.
 */
export function changeLesson(name, { config, actions = [], edit, continues = true } = {}) {
  const builtIn = publicScenario(name)
  const protocol = getLoadedProtocol(builtIn.lab)
  let document = { ...toScenarioDocument(builtIn), config: { ...(builtIn.config as object), ...config }, expect: [] }
  if (edit) document = edit(document)
  for (const action of actions) {
    const kept = action.at_step === undefined ? document.actions : actionsBeforeStep(document, action.at_step)
    document = { ...document, actions: [...kept, action] }
  }
  const changedAtStep = config || edit ? 0 : actions[0]?.at_step + 1 || 0
  const scenario = withPublicFiles(read({ ...document, ...(document.beats && { changed_at_step: changedAtStep }) }))
  const recording = recorded(protocol, scenario)
  const untested = createFinishedRun(protocol, scenario, recording, builtIn)
  const seconds = continues && actions.length > 0 ? protocol.story.secondsUntilConsequence?.(untested) : undefined
  if (seconds !== undefined) {
    const wait = { do: 'advance', seconds, at_step: recording.length }
    return changeLesson(name, { config, edit, actions: [...actions, wait], continues: false })
  }
  // Many tests need only the recording, so the experiments wait until a test reads their results.
  let tested: ReturnType<typeof withExperiments> | undefined
  const testedRun = () => (tested ??= withExperiments(protocol, untested))
  let conclusion: ReturnType<typeof concludeRun>
  const concluded = () => (conclusion ??= concludeRun(protocol, testedRun()))
  return {
    recording,
    scenario,
    run: untested,
    get tested() {
      return testedRun()
    },
    get kind() {
      return concluded().kind
    },
    get moment() {
      return concluded().moment
    },
    get show() {
      return concluded().show
    },
    get statements() {
      return concluded().statements
    },
    get conclusion() {
      return sentenceToText(concluded().says)
    },
    /** Returns the conclusion for a user who has asked about a value. */
    answer: (measure) => sentenceToText(concludeRun(protocol, testedRun(), measure).says),
    /** Returns a value as the table shows it. */
    reading(measure) {
      const value = findOutcomeValue(testedRun().outcome, measure)
      return value && formatReading(value.reading)
    },
    get causes() {
      return explainFinishedRun(protocol, testedRun()).causes
    },
    get keySteps() {
      return explainFinishedRun(protocol, testedRun()).keySteps
    },
    get outcome() {
      return testedRun().outcome
    },
    get suggestion() {
      return protocol.story.suggest?.(untested)
    },
    /** The result that `run FILE` prints, from a separate simulation. */
    get result() {
      return simulate(protocol, scenario)
    },
  }
}

/** Runs a lesson in which the user drops the first matching message as soon as it is sent. */
export function dropInLesson(name, matches) {
  const { id, sentStep } = changeLesson(name).recording.messages.find(matches)
  return changeLesson(name, { actions: [{ do: 'drop', message: id, at_step: sentStep }] })
}

/** One to three random faults and recoveries for a lesson. Pass a value to `applyRandomFaults`. */
export const randomFaults = fc.array(
  fc.record({
    kind: fc.constantFrom('crash', 'crash', 'drop', 'drop', 'recover', 'partition', 'delay', 'duplicate'),
    when: fc.nat(1000),
    target: fc.nat(1000),
  }),
  { minLength: 1, maxLength: 3 },
)

/** Places each fault at a step after the previous one. A fault that is impossible at its step is left out. */
export function applyRandomFaults(name, faults, change = {}) {
  const actions = []
  let changed = changeLesson(name, change)
  for (const { kind, when, target } of faults) {
    const { recording, scenario } = changed
    const first = (actions.at(-1)?.at_step ?? -1) + 1
    const protocol = getLoadedProtocol(scenario.lab)
    const earliest = Math.max(first, protocol.script?.uninterruptedSteps?.(scenario) ?? 0)
    const from = Math.ceil(recording.timelinePositionOf(earliest))
    const at_step = recording.stopAt(
      from + (when % (Math.floor(recording.timelinePositionOf(recording.length)) - from + 1 || 1)),
    )
    if (at_step < earliest) continue
    const frame = recording.frame(at_step)
    const action = faultAt(frame, kind, target)
    if (action === undefined || protocol.script?.checkPreconditions?.(action, frame).length) continue
    actions.push({ ...action, at_step })
    changed = changeLesson(name, { ...change, actions })
  }
  return changed
}

function faultAt(frame, kind, target) {
  const pick = (items) => items[target % items.length]
  const withStatus = (status) => frame.addresses.filter((node) => frame.status(node) === status)
  if (kind === 'crash' || kind === 'recover') {
    const node = pick(withStatus(kind === 'crash' ? 'up' : 'crashed'))
    return node === undefined ? undefined : { do: kind, node }
  }
  if (kind === 'partition') {
    // Every third partition cuts off two nodes.
    const side = frame.addresses.filter(
      (node) =>
        node === pick(frame.addresses) ||
        (target % 3 === 0 && node === frame.addresses[(target / 3) % frame.addresses.length]),
    )
    const others = frame.addresses.filter((other) => !side.includes(other))
    return others.length === 0 ? undefined : { do: kind, groups: [side, others] }
  }
  const message = pick(frame.inFlight)?.id
  return message === undefined ? undefined : { do: kind, message, ...(kind === 'delay' && { ms: 50 + target }) }
}

/** "Show this run" opens a column's scenario through a link, which validates it and looks its events up by name. */
function findFlawOfRepetition({ scenario, recording }) {
  const protocol = getLoadedProtocol(scenario.lab)
  const actions = JSON.stringify(scenario.actions)
  if (!validateScenario(toScenarioDocument(scenario), scenarioFormats).ok) return `an invalid repetition: ${actions}`
  const opened = remapUserActionsByEventName(protocol, scenario).scenario
  const eventsOf = ({ steps }) =>
    steps.map(({ kind, node, messageId, time_us }) => [kind, node, messageId, time_us]).join()
  return (
    opened !== scenario &&
    eventsOf(recorded(protocol, opened)) !== eventsOf(recording) &&
    `a repetition that opens as another run: ${actions}`
  )
}

/** The page shows the opening before the experiments end. Their report comes from a worker, so it must be plain data. */
function findFlawOfReport(tested) {
  const protocol = getLoadedProtocol(tested.run.scenario.lab)
  const untested = { ...tested, experiments: [] }
  const shown = formatConclusionOpening(protocol, untested) ?? concludeRun(protocol, untested).says
  const opening = sentenceToText(shown).replace(/…$/, '')
  const whole = sentenceToText(structuredClone(reportOutcome(protocol, tested)).conclusion.says)
  return !whole.startsWith(opening) && `“${opening}” is replaced by: ${whole}`
}

/** Returns what is wrong with the form of an explanation. Each lab's test checks its facts. */
export function findFlawsOfExplanation({ conclusion, kind, keySteps, outcome, run, tested }) {
  const labels = outcome.map(({ label }) => label)
  const texts = [
    conclusion,
    ...keySteps.flatMap(({ label, headline }) => [label, headline]),
    ...outcome.flatMap(({ label, reading }) => [label, formatReading(reading)]),
  ]
  return [
    !/[.]$/.test(conclusion) && `no final period: ${conclusion}`,
    kind !== 'userCodeFailed' && countWords([conclusion]) > MAX_CONCLUSION_WORDS && `too long: ${conclusion}`,
    /No invariant was violated|^In this run/.test(conclusion) && `a tally: ${conclusion}`,
    /no harm|but only because|with or without|\b(?:Although|Despite|Without the)\b/.test(conclusion) &&
      `a claim that belongs in the table: ${conclusion}`,
    outcome.every(({ isDetail }) => isDetail) && 'no values to compare',
    new Set(labels).size < labels.length && `repeated labels: ${labels}`,
    new Set(outcome.map(({ id }) => id)).size < outcome.length && 'repeated IDs',
    findFlawOfReport(tested),
    ...tested.experiments.map(({ repeated }) => findFlawOfRepetition(repeated)),
    run.recording.length > 0 && keySteps.length < 2 && 'fewer than two key steps',
    ...texts.map(
      (text) => /undefined|\bnull\b|NaN|Infinity|\[object|^Step \d| {2}|^$/.test(text) && `malformed: ${text}`,
    ),
  ].filter(Boolean)
}

/** The words in which a sentence could name a fault or a recovery, with the actions that could justify them. */
const FAULT_WORDS = [
  [/crashed|crash of|\b(?:is|are|was|were|went) down\b|\brestarted\b/, ['crash', 'failPart', 'failMaster']],
  [/\brecovered\b|recovery of/, ['recover']],
  [/(?:network|the) partition\b(?! \d)|network was partitioned|cut off|\bisolated\b/, ['partition', 'heal']],
  [/(?:messages?|reply|request|ack)\b[^.,]* (?:was|were) (?:lost|dropped)|lost (?:message|reply)|loss of/, ['drop']],
  [/delayed|delay of/, ['delay']],
  [/duplicated|duplicate of/, ['duplicate']],
] as const

/**
 * Returns the faults that a conclusion names although they have not altered the value that their sentence is about. It
 * reads the text and measures the repeated runs again, so it also finds a story that names a fault by itself.
 */
export function findUnsupportedClaims({ tested, statements }) {
  const protocol = getLoadedProtocol(tested.run.scenario.lab)
  return statements.flatMap(({ value, says }) => {
    const text = sentenceToText(says)
    const altering = tested.experiments
      .filter(
        ({ repeated }) =>
          !areSameValue(
            value,
            measureOutcome(protocol, repeated).find(({ id }) => id === value.id),
          ),
      )
      .flatMap(({ changes }) => changes.flatMap(({ action }) => action ?? []))
    const unsupportedWords = FAULT_WORDS.filter(
      ([words, verbs]) => words.test(text) && !altering.some((action) => verbs.some((verb) => verb === action.do)),
    ).map(([words]) => words.exec(text)[0])
    const crashed = altering.filter((action) => action.do === 'crash').map(({ node }) => String(node))
    const unsupportedNodes = [...text.matchAll(/(\w*\d) (?:crashed|is down|was down)/g)]
      .filter(([, node]) => !crashed.includes(node) && !altering.some((action) => action.do.startsWith('fail')))
      .map(([words]) => words)
    return [...unsupportedWords, ...unsupportedNodes].map((words) => `“${words}” has not altered ${value.id}: ${text}`)
  })
}
