import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { COORDINATE_AXIS_NAMES, formatCanPoint, formatCanZone } from '../../protocols/overlays/can/zones.ts'
import type { CanOverlayFact } from '../../protocols/overlays/facts.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeMissingDhtReply,
  fewDhtNodesInSentence,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatShortNodeList, targetKeyOrIdInSentence } from './phrases.ts'

const LINE_OF_UPDATE = {
  join: 'join.announce',
  split: 'split.update',
  takeover: 'takeover.update',
  conflict: 'update.yield',
  correction: 'update.neighbour',
}

export const canOverlaySentences: SentencesByFactKind<CanOverlayFact, DhtId> = {
  canHopChosen({ task, point, hop }, self) {
    const target = targetKeyOrIdInSentence(task)
    const test = { line: 'route.if', value: formatCanPoint(point), outcome: hop?.owner === true }
    if (hop?.owner)
      return [test, { line: 'route.deliver', says: say`${subject(self)} owns the zone that contains ${target}` }]
    const says = hop
      ? say`${subject(self)} picks its neighbor ${nodeInSentence(hop.next)}, whose zone is closest to ${target}`
      : say`${subject(self)} has no more neighbors to try on the way to ${target}`
    return [test, { line: 'route.nearest', value: `${hop?.next ?? 'none'}`, says }]
  },
  zoneGiven({ to, splitAxis }) {
    const isWhole = splitAxis === undefined
    const gift = {
      line: 'split.give',
      value: `${to}`,
      says: say`It ${changedValueInSentence(isWhole ? 'gives up one of its zones' : 'splits its zone in half')}`,
      sends: say`gives ${isWhole ? 'that zone' : 'one half'} to ${node(to)}`,
    }
    return isWhole ? gift : [{ line: 'split.halve', value: COORDINATE_AXIS_NAMES[splitAxis] }, gift]
  },
  zoneReceived: ({ zone }, self) => ({
    line: 'join.zone',
    says: say`${subject(self)} ${changedValueInSentence('now owns the zone')} ${formatCanZone(zone)}`,
  }),
  zoneUpdateSent: ({ to, cause }) => ({
    line: LINE_OF_UPDATE[cause],
    sends: say`sends an ${messageInSentence('update')} to ${fewDhtNodesInSentence(to)}`,
  }),
  zonesOfNodeChecked({ other, wasNeighbor, isNeighbor, hasChanged }, self) {
    const change = !wasNeighbor ? 'gets a new neighbor,' : isNeighbor ? 'records the new zones of' : 'no longer borders'
    return {
      line: 'update.neighbour',
      value: `${other}`,
      outcome: isNeighbor,
      says: hasChanged
        ? say`${subject(self)} ${changedValueInSentence(change)} ${node(other)}`
        : say`${subject(self)} checks the zones of ${node(other)}: no change`,
    }
  },
  sharedAreaYielded: ({ to }, self) => ({
    says: say`${subject(self)} ${changedValueInSentence('gives up')} the area that ${node(to)} also owns`,
  }),
  canProbeAnswered: () => ({ sends: say`replies with its own zones and neighbors` }),
  canProbeTimedOut: ({ to }, self) => ({
    line: 'repair.probe',
    value: `${to} timed out`,
    says: describeMissingDhtReply(self, to),
  }),
  repairPostponed: () => ({
    line: 'repair.wait',
    says: say`It waits, because another node is repairing the same area`,
  }),
  takeoverRequested: ({ zone, newOwner }, self) => ({
    line: 'repair.takeover',
    value: `${newOwner}`,
    says:
      newOwner === self
        ? say`But zone ${formatCanZone(zone)} has no owner, so ${node(newOwner)}, its smallest neighbor, will take over`
        : say`But zone ${formatCanZone(zone)} has no owner, so its smallest neighbor, ${node(newOwner)}, is asked to take over`,
  }),
  takeoverRefused: ({ zone }, self) => ({
    line: 'takeover.take',
    says: say`${subject(self)} does not take over zone ${formatCanZone(zone)}, because that zone already has an owner`,
  }),
  zoneTakenOver: ({ zone }, self) => ({
    line: 'takeover.take',
    says: say`${subject(self)} ${changedValueInSentence('takes over')} the zone ${formatCanZone(zone)}`,
  }),
  deadNeighborsRemoved: ({ dead }) => ({
    line: 'repair.forget',
    value: formatShortNodeList(dead),
    says: say`It ${changedValueInSentence('removes')} ${fewDhtNodesInSentence(dead)} from its neighbors`,
  }),
}
