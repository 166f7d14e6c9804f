import type { LossReason } from '../engine/kernel/observer.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { World } from '../engine/kernel/world.ts'
import { brokenLinks, hasOverlappingGroups, type NetworkPartition } from '../engine/network/partition.ts'
import type { MessageRecord, Step } from '../engine/record/step.ts'
import { type Sentence, type StepNote, sentenceToText } from '../engine/record/stepNote.ts'
import type { ProtocolNarration, PseudocodeProcedure } from '../engine/run/protocol.ts'
import { findById } from '../engine/text/collections.ts'
import { notationOf } from './notationOf.ts'
import { messageInSentence, nodeInSentence, say } from './sentence.ts'

/** The parts of a protocol that the narration needs to describe messages and events. */
export interface NarratableProtocol {
  label(message: unknown, world?: World): string
  readonly narration?: ProtocolNarration<unknown, unknown>
}

const LOSS_DESCRIPTIONS: Readonly<Record<LossReason, string>> = {
  network: 'lost in the network',
  partition: 'blocked by the network partition',
  receiverDown: 'the receiver is down',
  dropped: 'dropped',
}

/** Returns the full narration of a step: the node's decision, followed by the messages that it sends. */
export function narrateStep<S>(step: Step<S>, protocol: NarratableProtocol, world?: World): Sentence {
  const labels = { narration: protocol.narration, label: (message: unknown) => protocol.label(message, world) }
  const says = narrateStepWithoutSends(step, labels)
  const sends = joinClauses(step.notes, 'sends', ' and ')
  if (sends === undefined) return says === undefined ? defaultNarration(step, labels) : [...says, '.']
  if (says === undefined) return [...subject(step.node as Address), ' ', ...sends, '.']
  return [...says, '. It ', ...sends, '.']
}

/** Returns the narration as plain text, for the command line and the ARIA live region. `world` gives its notation. */
export function narrateStepAsText<S>(step: Step<S>, labels: NarratableProtocol, world?: World): string {
  return sentenceToText(notationOf(labels, world ?? {}).writeSentence(narrateStep(step, labels, world)))
}

/** Returns the narration of a step's decision, without the messages that it sends and without a final period. */
export function narrateStepWithoutSends<S>(step: Step<S>, labels: NarratableProtocol): Sentence | undefined {
  const said = joinClauses(step.notes, 'says', '. ')
  if (said !== undefined) return said
  return step.kind === 'message' || step.kind === 'command' || step.kind === 'timer'
    ? undefined
    : withoutPeriod(defaultNarration(step, labels))
}

/** Returns a generic sentence, including its period, for a step that has no narration of its own. */
function defaultNarration<S>(step: Step<S>, labels: NarratableProtocol): Sentence {
  const at = step.node as Address
  const message = () => messageNounPhrase(labels.label(step.input), step.from as Address, step.to)
  switch (step.kind) {
    case 'message':
      return say`${subject(at)} receives the message ${quoted(labels.label(step.input))}.`
    case 'lost':
      return narrateLoss(step, labels)
    case 'timer':
      return say`A timer fires at ${nodeNounPhrase(at)}.`
    case 'command':
      return say`${subject(at)} starts an action of the scenario.`
    case 'crash':
      return say`${subject(at)} crashes and stops responding.`
    case 'recover':
      return say`${subject(at)} recovers with the state that it had before the crash.`
    case 'partition':
      return narratePartition(step.input as NetworkPartition)
    case 'heal':
      return say`The network partition heals, so all nodes can communicate again.`
    case 'advance':
      return say`The simulated clock advances by ${String((step.input as number) / 1e6)} s.`
    case 'drop':
      return say`${message()} is dropped, so it never arrives.`
    case 'delay':
      return say`${message()} is delayed.`
    case 'duplicate':
      return say`${message()} is duplicated, so it will arrive twice.`
    case 'deliver':
      return say`${message()} is delivered immediately.`
  }
}

function narrateLoss<S>(step: Step<S>, labels: NarratableProtocol): Sentence {
  const from = step.from as Address
  const lost = say`${messageNounPhrase(labels.label(step.input), from)} is lost, because ${describeLossReason(step)}.`
  const consequence = labels.narration?.explainLoss?.(step.input, from)
  return consequence === undefined ? lost : [...lost, ' ', ...consequence, '.']
}

/** Removes the final period, so that another clause can follow. */
function withoutPeriod(sentence: Sentence): Sentence {
  const last = sentence[sentence.length - 1]
  return typeof last === 'string' ? [...sentence.slice(0, -1), last.replace(/\.$/, '')] : sentence
}

/** Explains why a message cannot be delivered when it arrives. */
function describeLossReason<S>(step: Step<S>): Sentence {
  const at = nodeNounPhrase(step.node as Address)
  return step.lost === 'partition' ? say`a network partition separates it from ${at}` : say`${at} is down`
}

/** An address that is only an identifier, such as 58, a, S1 or 2b. */
const IDENTIFIER = /^(\w|\w*\d\w*)$/
/** Matches an address that already says what the node is, so the text reads "the client" and not "node client". */
const ROLE_NAME = /^(client|reader|writer|master|driver|namenode|jobtracker)$/

/** Returns a node with its noun or article: "node S1", "the writer". A proper name such as Hadoop needs neither. */
export function nodeNounPhrase(address: Address, isSentenceStart = false): Sentence {
  if (typeof address === 'number' || IDENTIFIER.test(address))
    return [isSentenceStart ? 'Node ' : 'node ', nodeInSentence(address)]
  if (ROLE_NAME.test(address)) return [isSentenceStart ? 'The ' : 'the ', nodeInSentence(address)]
  return [nodeInSentence(address)]
}

const subject = (address: Address): Sentence => nodeNounPhrase(address, true)

/**
 * Puts quotes around a message label such as 1 or ok, so that it does not read as part of the sentence. A label such as
 * notify(50) is clear without them.
 */
const quoted = (label: string): Sentence =>
  /[("“]/.test(label) ? [messageInSentence(label)] : ['“', messageInSentence(label), '”']

/** A message as the subject of a sentence: The message “1” from the writer to node N2. */
export const messageNounPhrase = (label: string, from: Address, to?: Address): Sentence =>
  say`The message ${quoted(label)} from ${nodeNounPhrase(from)}${to === undefined ? '' : say` to ${nodeNounPhrase(to)}`}`

/**
 * Joins the clauses of a step's notes that describe either the node's decisions (`says`) or the messages that it sends
 * (`sends`). Returns undefined if there are no such clauses.
 */
function joinClauses(notes: readonly StepNote[], kind: 'says' | 'sends', between: string): Sentence | undefined {
  let sentence: Sentence | undefined
  for (const { [kind]: clause } of notes) {
    if (clause !== undefined) sentence = sentence === undefined ? clause : [...sentence, between, ...clause]
  }
  return sentence
}

/** Returns the reason why a message was lost, or undefined if it was delivered or is still in flight. */
export function describeMessageLoss(record: MessageRecord): string | undefined {
  return record.lost && LOSS_DESCRIPTIONS[record.lost]
}

/** Finds a pseudocode line by its id, and returns it with its procedure. */
export function findPseudocodeLine(listing: readonly PseudocodeProcedure[], id: string) {
  for (const procedure of listing) {
    const line = findById(procedure.lines, id)
    if (line !== undefined) return { procedure, line }
  }
  return undefined
}

const MAX_NAMED_LINKS = 3

function narratePartition(partition: NetworkPartition): Sentence {
  if (!hasOverlappingGroups(partition))
    return say`A network partition splits the nodes into ${partition.length} groups. Messages between the groups are lost.`
  const links: Sentence[] = []
  for (const [a, b] of brokenLinks(partition)) {
    if (links.length === MAX_NAMED_LINKS) {
      return say`The network splits into ${partition.length} overlapping groups. Nodes can communicate only within a group.`
    }
    links.push(say`${nodeInSentence(a)}–${nodeInSentence(b)}`)
  }
  const list = links.flatMap((link, i) => (i === 0 ? link : [', ', ...link]))
  if (links.length === 0)
    return say`The groups of the network partition overlap, so the nodes in these groups can still communicate.`
  return links.length === 1 ? say`The link ${list} goes down.` : say`The links ${list} go down.`
}
