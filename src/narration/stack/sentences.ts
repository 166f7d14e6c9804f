import { formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import { STORE_CLIENT_ADDRESS } from '../../protocols/stack/addresses.ts'
import type { CombinedSystemsFact } from '../../protocols/stack/facts.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
  wrongValueInSentence,
} from '../sentence.ts'

const THE_STORE_CLIENT = say`The ${nodeInSentence(STORE_CLIENT_ADDRESS)} client`

export const combinedSystemsSentences: SentencesByFactKind<CombinedSystemsFact> = {
  machineCrashed: ({ machine, isLastNode }, self) => ({
    says: isLastNode
      ? say`${wrongValueInSentence(`Machine ${machine} crashes`)}, with its worker, datanode, Mesos agent, Chord node and replica. No layer has detected the crash yet`
      : say`The crash of machine ${machine} stops ${typeof self === 'number' ? 'Chord node ' : ''}${nodeInSentence(self)}`,
  }),

  slotsRequested: ({ tasks }) => ({
    line: 'slots.ask',
    sends: say`requests resources for ${formatTruncatedNameList(tasks)}`,
  }),
  slotChangeForwarded: () => ({ sends: say`notifies the jobtracker` }),
  slotUsed: ({ task, machine, isInputLocal }, self) => ({
    line: 'slots.launched',
    value: `${task} on ${machine}`,
    says: say`The ${nodeInSentence(self)} gets ${changedValueInSentence(`resources on ${machine}`)}${isInputLocal === undefined ? '' : `, which ${isInputLocal ? 'stores' : 'must fetch'} the input block`}`,
    sends: say`assigns task ${task} to ${nodeInSentence(machine)}`,
  }),
  slotUnusable: ({ task, machine }, self) => ({
    says: say`The ${nodeInSentence(self)} cannot use the resources that Mesos allocated for task ${task} on ${machine}`,
  }),
  slotReleased: ({ task }) => ({ sends: say`releases the resources of ${task}` }),
  slotLost: ({ slot }, self) => ({
    line: 'slots.lost',
    says: say`The ${nodeInSentence(self)} learns from Mesos that task ${slot} was lost`,
  }),
  machineLostWithSlot: ({ machine }) => ({
    line: 'slots.lost',
    value: machine,
    says: say`It ${changedValueInSentence(`marks ${machine} dead`)}`,
  }),
  workerPingsStopped: (_, self) => ({
    says: say`The ${nodeInSentence(self)} stops pinging the workers, because the job has ended`,
  }),
  jobWaitTimedOut: ({ after_s }, self) => ({
    says: say`The ${nodeInSentence(self)} stops waiting, because the job has not finished after ${after_s} s`,
  }),

  countsPassedToStore: () => ({ sends: say`passes its counts to the key-value store` }),
  countsQueued: ({ reduce, count }) => ({
    says: say`${THE_STORE_CLIENT} receives ${count} word ${count === 1 ? 'count' : 'counts'} from reducer ${reduce}`,
  }),
  storeReadQueued: () => ({ says: say`${THE_STORE_CLIENT} receives a read request` }),
  replicaLookupStarted: ({ word, id }) => ({
    line: 'place.lookup',
    value: String(id),
    sends: say`starts ${messageInSentence(`lookup(${id})`)} for ${keyInSentence(word)}`,
  }),
  replicaListSent: ({ id, replicas }, self) => ({
    line: 'introduce.name',
    value: replicas.join(', '),
    says: say`Node ${nodeInSentence(self)} is responsible for ${keyInSentence(id)}`,
    sends: say`tells the store client that the replicas are on ${replicas.join(', ')}`,
  }),
  replicaListIgnored: ({ reason }) => ({
    says:
      reason === 'late'
        ? say`${THE_STORE_CLIENT} ignores this late lookup result`
        : say`${THE_STORE_CLIENT} finds too few replicas for a quorum, so it waits for more nodes to rejoin the ring`,
  }),
  replicaLookupRetried: ({ machine }) => ({
    says: say`${THE_STORE_CLIENT} gets no usable lookup result, so it starts the lookup again at machine ${machine}`,
  }),
  storeRequestAbandoned: () => ({
    sends: say`${wrongValueInSentence('abandons the request')}, because too few replicas respond`,
  }),
  postponedPutsResumed: () => ({ says: say`${THE_STORE_CLIENT} learns that a replica has recovered` }),

  ringNeighborsUnchanged: () => [],
  ringNeighborsLearned: (_, self) => ({
    says: say`Replica ${nodeInSentence(self)} learns its new neighbors on the Chord ring`,
  }),
  ownedKeysShared: (_, self) => ({
    line: 'share.send',
    says: say`Replica ${nodeInSentence(self)} sends its keys to its successors, so that they can restore any missing ones`,
  }),
  sharedKeysMerged: ({ from, copied }, self) =>
    copied.length === 0
      ? { says: say`Replica ${nodeInSentence(self)} already has every key that ${nodeInSentence(from)} sent` }
      : {
          line: 'share.keep',
          says: say`Replica ${nodeInSentence(self)} ${changedValueInSentence(`copies the missing keys ${formatTruncatedNameList(copied)}`)} from ${nodeInSentence(from)}`,
        },
}
