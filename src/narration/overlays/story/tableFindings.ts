import type { Fact } from '../../../engine/kernel/fact.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { dhtNodesWithStatus, liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import type { OverlayAction, OverlayConfig } from '../../../protocols/overlays/config.ts'
import { GlobalViewOfOverlay } from '../../../protocols/overlays/globalView.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { listCauses, listMessagesLostByChange } from '../../causes/experimentEvidence.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import {
  type DhtStoryRules,
  describeDhtLoss,
  explainFailedDhtJoin,
  listMembershipChanges,
} from '../../dht/story/dhtRun.ts'
import { explainUnavailableDhtKeys, mapDhtKeysToHolders } from '../../dht/story/keyFindings.ts'
import { say } from '../../sentence.ts'
import type { FinishedRun } from '../../story/labStory.ts'
import { createBadFinding, createFinding, type RunFinding } from '../../story/storyParts.ts'

export type FinishedOverlayRun = FinishedRun<OverlayNodeState, OverlayConfig, Fact, OverlayAction>

const REASONS_FOR_JOIN = {
  can: 'the owner of its point gave it a zone',
  pastry: 'it copied its routing table and leaf set from the nodes on the path to its ID',
  tapestry: 'its surrogate announced it to the nodes that share its prefix',
  kademlia: 'it filled its k-buckets by looking up its own ID',
}

/** Returns the findings about routing tables and keys, most important first. */
export function explainOverlayTables(run: FinishedOverlayRun, rules: DhtStoryRules): RunFinding[] {
  const { end, recording, scenario } = run
  const view = new GlobalViewOfOverlay(end)
  if (view.members.size === 0)
    return [createBadFinding('allDown', 'No request can be served', say`every member has crashed`)]
  const crashed = dhtNodesWithStatus(end, 'crashed')
  const change = listMembershipChanges(run).at(-1)
  const outsider = liveDhtNodes(end).find((id) => !view.members.has(id))

  const explainMissingUpdate = (ids: readonly DhtId[]): Sentence => {
    // A loss at another node counts only if a change that matters has caused it.
    const causes = listCauses(run)
    const losses = causes.flatMap((cause) => listMessagesLostByChange(run, cause)).map(({ message }) => message)
    const loss =
      (causes.length > 0 ? losses : recording.messages).findLast(({ lost, to }) => lost && ids.includes(to as DhtId)) ??
      losses[0]
    if (loss !== undefined) return describeDhtLoss(run, rules, loss)
    if (causes.some(({ change }) => change.settings?.includes('without'))) return say`the edited code skips a line`
    return crashed.length > 0
      ? say`repair() has not yet made up for the crash of ${nodes(crashed)}`
      : say`no update has reached ${nodes(ids)}`
  }

  const explainKeys = (): RunFinding | undefined => {
    const { missingReplicas, misplacedKeyHolders } = view.keyStatus
    if (missingReplicas.length + misplacedKeyHolders.length === 0) return undefined
    for (const [key, holders] of mapDhtKeysToHolders(end)) {
      const live = holders.filter((id) => view.members.has(id))
      if (live.length === 0) continue
      const lacking = view.groundTruth.holdersOf?.(key).filter((id) => !live.includes(id)) ?? []
      if (lacking.length > 0) {
        const down = holders.filter((id) => crashed.includes(id))
        const { k } = scenario.config
        const outcome =
          live.length < k
            ? `Key ${key} has only ${live.length} of its k = ${k} replicas`
            : `Key ${key} is missing on one of its closest nodes`
        const cause =
          down.length > 0
            ? say`${nodes(down)} crashed and no repair() has republished the key since`
            : explainMissingUpdate(lacking)
        return createBadFinding('replicasMissing', outcome, cause)
      }
      const owner = view.groundTruth.ownerOf(key)
      const state = view.members.get(owner ?? -1)
      if (owner !== undefined && state && !live.includes(owner) && !view.overlay.pointers?.(state)[key]?.length)
        return createBadFinding(
          'keysMisplaced',
          `Node ${owner} is responsible for key ${key} but does not know it`,
          explainMissingUpdate([owner]),
        )
    }
    return undefined
  }

  const explainTables = (): RunFinding | undefined => {
    const vacant = crashed.filter(
      (id) =>
        scenario.config.overlay === 'can' && end.state(id)?.isMember && view.groundTruth.ownerOf(id) === undefined,
    )
    if (vacant[0] !== undefined)
      return createBadFinding(
        'zoneVacant',
        `The zone of node ${vacant[0]} has no owner`,
        say`that node is down and no neighbor has taken over yet`,
      )
    const wrong = sortIdsAscending(new Set(view.overlay.properties.flatMap((name) => [...view.violatorsOf(name)])))
    if (view.violatorsOf('NoDeadEntries').size > 0 && crashed.length > 0) {
      const outcome =
        crashed.length === 1
          ? `Some routing tables still list the crashed node ${crashed[0]}`
          : `After the crash of ${sentenceToText(nodes(crashed))}, some routing tables still list a dead node`
      return createFinding(
        'deadEntries',
        outcome,
        say`a node removes a dead entry only after it has checked that entry itself`,
      )
    }
    if (wrong.length === 0) return undefined
    const outcome =
      wrong.length === 1
        ? `The routing state of node ${wrong[0]} is wrong`
        : `The routing state of ${wrong.length} nodes is wrong`
    return createBadFinding('tablesWrong', outcome, explainMissingUpdate(wrong))
  }

  const explainChange = (): RunFinding => {
    const id = change?.node as DhtId
    if (change === undefined)
      return createFinding('tablesCorrect', 'All routing tables are correct', say`no node has joined or crashed`)
    if (change.kind === 'command')
      return createFinding('nodeJoined', `Node ${id} has joined`, [REASONS_FOR_JOIN[scenario.config.overlay]])
    return change.kind === 'recover'
      ? createFinding(
          'nodeRecovered',
          'All routing tables are correct',
          say`${node(id)} recovered with its table and its keys`,
        )
      : createFinding('tablesRepaired', `Routing works without node ${id}`, say`no routing table lists that node`)
  }

  const problems = [
    outsider === undefined ? undefined : explainFailedDhtJoin(run, rules, outsider),
    outsider !== undefined && view.violatorsOf('ZonesTile').size > 0 && crashed.length === 0
      ? createBadFinding('zoneVacant', 'A zone now has no owner', say`its old owner had already given it up`)
      : undefined,
    explainUnavailableDhtKeys(run),
    explainKeys(),
    explainTables(),
  ].filter(isNotUndefined)
  const hasJoined = change?.kind === 'command' && view.members.has(change.node as DhtId)
  const joiner = listMembershipChanges(run).findLast(({ kind }) => kind === 'command')?.node as DhtId
  if (problems.length > 0 && !hasJoined && view.members.has(joiner))
    return [
      ...problems,
      createFinding('nodeJoined', `Node ${joiner} has joined all the same`, [
        REASONS_FOR_JOIN[scenario.config.overlay],
      ]),
    ]
  return problems.length === 0 || hasJoined ? [...problems, explainChange()] : problems
}
