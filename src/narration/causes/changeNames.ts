import type { Step } from '../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { isMessageAction } from '../../engine/run/commonActions.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { formatOrdinal, LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import { messageInSentence, say } from '../sentence.ts'
import { nodeNounPhrase } from '../stepSentence.ts'
import { findEditedScenarioParameters, hasEditedCode } from '../story/editDescription.ts'
import type { AnyProtocol, FinishedRun, RunChange } from '../story/labStory.ts'

/** A phrase that ends with a preposition is followed by the action's message, file, key, framework or node. */
const ACTION_NOUNS: PhraseTable = {
  crash: 'the crash of',
  recover: 'the recovery of',
  drop: 'the loss of',
  delay: 'the delay of',
  duplicate: 'the duplicate of',
  deliver: 'the early delivery of',
  fire: 'the early timer at',
  partition: 'the network partition',
  heal: 'the end of the partition',
  failPart: 'the random crashes',
  failMaster: 'the crash of the master',
  wipe: 'the erased disk of',
  clockSkew: 'the wrong clock of',
  refuse: 'the refused writes at',
  slow: 'the changed speed of',
  stall: 'the slow reply of',
  pause: 'the pause of',
  clear: 'the emptied cache of',
  join: 'the join of',
  leave: 'the departure of',
  stabilize: 'the stabilization at',
  checkPredecessor: 'the predecessor check at',
  fixFingers: 'the finger refresh at',
  maintain: 'the maintenance',
  repair: 'the repair at',
  run: 'the scheduled step of',
  chance: 'the switch to random scheduling',
  submit: 'the new tasks of',
  accept: 'the offer acceptance of',
  decline: 'the declined offer of',
  addAgent: 'the addition of',
  addFramework: 'the addition of',
  removeAgent: 'the removal of',
  removeFramework: 'the removal of',
  timeout: 'the election timeout at',
  hold: 'the freezing of the timers',
  release: 'the restart of the timers',
  replicate: 'the AppendEntries sent at',
  snapshot: 'the snapshot at',
  change: 'the membership change',
  antiEntropy: 'the anti-entropy round at',
  put: 'the write of',
  write: 'the write of',
  append: 'the append to',
  get: 'the read of',
  read: 'the read of',
  request: 'the read of',
  update: 'the update of',
  rebuild: 'the index rebuild',
  rebalance: 'the run of the balancer',
  lookup: 'the lookup of',
  delete: 'the deletion of',
}

export function nameActionAsChange(
  protocol: AnyProtocol,
  run: FinishedRun,
  action: ScenarioAction,
  step: Step,
): Sentence {
  const noun = ACTION_NOUNS[action.do] ?? `the action “${action.do}” at`
  if (!/ (?:of|at|to)$/.test(noun)) return [noun]
  const target = nameTarget(protocol, run, action, step)
  return target ? say`${noun} ${target}` : [noun.replace(/ \w+$/, '')]
}

function nameTarget(protocol: AnyProtocol, run: FinishedRun, action: ScenarioAction, step: Step): Sentence | undefined {
  const { node = step.node } = action
  const { file, key, framework, agent } = fieldsOf(action)
  const nameNode = protocol.story?.nameNode ?? nodeNounPhrase
  const record = isMessageAction(action) ? run.recording.message(action.message) : undefined
  if (record !== undefined) {
    const label = protocol.label(record.message, run.recording.frame(record.sentStep))
    return say`the message “${messageInSentence(label)}” from ${nameNode(record.from)} to ${nameNode(record.to)}`
  }
  if (typeof file === 'string') return [file]
  if (typeof key === 'string' || typeof key === 'number') return [`key ${key}`]
  if (action.do === 'removeAgent') return nodeNounPhrase(String(agent))
  if (typeof framework === 'string') return nodeNounPhrase(framework)
  return node === 'all' ? ['all nodes'] : node === null ? undefined : nameNode(node)
}

/** Numbers the changes that have the same name in the order of their steps, as in "the 2nd crash of node N1". */
export function numberEqualChangeNames(changes: readonly RunChange[]): RunChange[] {
  return changes.map((change) => {
    const equals = changes.filter(({ name }) => sentenceToText(name) === sentenceToText(change.name))
    if (equals.length === 1) return change
    const position = equals.filter(({ step }) => Number(step?.index) <= Number(change.step?.index)).length
    const [start = '', ...rest] = change.name
    return { ...change, name: [sentenceToText([start]).replace(/^the /, `the ${formatOrdinal(position)} `), ...rest] }
  })
}

/** @param reverted the scenario without the settings. */
export function nameSettingsAsChange(
  protocol: AnyProtocol,
  scenario: Scenario,
  reverted: Scenario,
  paths: readonly string[],
): Sentence {
  if (hasEditedCode(protocol, scenario, reverted)) return ['the changed code']
  const values = findEditedScenarioParameters(protocol, scenario, reverted).map(({ now }) => `“${now}”`)
  const names = values.length > 0 ? values : paths.map((path) => `“${path.replace('config.', '')}”`)
  const noun = `${values.length > 0 ? '' : 'changed '}setting${names.length > 1 ? 's' : ''}`
  return [`the ${noun} ${LIST_WITHOUT_SERIAL_COMMA.format(names)}`]
}
