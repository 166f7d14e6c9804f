import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatQuorumProgress } from '../../../narration/quorum/phrases.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import {
  formatReplicaValue,
  type QuorumClientState,
  type QuorumGetState,
  type QuorumNodeName,
  type QuorumPutState,
  type QuorumReplicaState,
} from '../../../protocols/quorum/messages.ts'
import { haveSameVersions, listVersions, type ReplicaValue } from '../../../protocols/quorum/versions.ts'
import { sendersOfReplies, takeQuorumOfReplies } from '../../../protocols/quorum/votes.ts'
import {
  type DisplayedStepDetails,
  findFieldChangeInDisplayedStep,
  getDisplayedStepDetails,
} from '../../../scene/frameFocus.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { useView } from '../../../store/view.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import pane from '../../../ui/panes/NodeInspector.module.css'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { quorumNodeActions } from '../actions/nodeActions.ts'
import { QuorumActionBar } from '../actions/QuorumActionBar.tsx'
import { QuorumRepliesTable } from '../components/RepliesTable.tsx'
import { MerkleTrees } from '../merkle/MerkleTrees.tsx'
import { createStoredByBothPredicate, merkleComparisonAt } from '../merkle/merkleComparison.ts'
import { displayedOperationsAt } from '../model/displayedOperations.ts'
import { findWriteMissedByRead, summarizeMissedPut } from '../model/missedPut.ts'
import { formatGetResult, formatPutStatus, formatVersion } from '../text.ts'
import { useQuorumRun } from '../typedRun.ts'

/** Shows the state of one replica or client before and after the current event. */
export function QuorumInspector() {
  const opened = useQuorumRun()
  const name = useSelectedNode() as QuorumNodeName | undefined
  // Whether the user has clicked a node. Otherwise the inspector shows the node of the current event, without action
  // buttons.
  const isChosen = useView((view) => view.selected !== undefined)
  if (opened === undefined) return null
  const { frame } = opened
  const { config } = opened.scenario
  const state = name === undefined ? undefined : frame.state(name)
  if (name === undefined || state === undefined) {
    return (
      <EmptyInspector hint="Click a replica or a client to see its state." smallScreenActions={<QuorumActionBar />} />
    )
  }
  const focus = getDisplayedStepDetails(frame)
  return (
    <NodeInspector
      address={name}
      title={state.role === 'replica' ? 'Replica' : 'Client'}
      actions={isChosen ? quorumNodeActions(name, frame, config).slice(0, MAX_BUTTONS) : []}
      smallScreenActions={
        <>
          <QuorumActionBar />
          <QuorumRepliesTable frame={frame} shown={displayedOperationsAt(frame)} />
          <NarrowTrees frame={frame} config={config} name={name} />
        </>
      }
    >
      {state.role === 'replica' ? (
        <ReplicaFields name={name} state={state} focus={focus} />
      ) : (
        <ClientFields state={state} frame={frame} />
      )}
    </NodeInspector>
  )
}

/** The size of the Merkle trees in the pane, in pixels. */
const TREES_SIZE = { width: 330, height: 150 } as const

/** Shows a replica's latest Merkle tree comparison when the stage is too narrow for it. */
function NarrowTrees({ frame, config, name }: { frame: Frame<unknown>; config: QuorumConfig; name: QuorumNodeName }) {
  const found = merkleComparisonAt(frame, name, createStoredByBothPredicate(config))
  return found && <MerkleTrees shown={found} zoom={1} {...TREES_SIZE} />
}

/** The number of items from the node's menu that also appear here as buttons. */
const MAX_BUTTONS = 2
/** More keys or operations than this would make the pane too tall. */
const MAX_LISTED_ITEMS = 2

interface ReplicaFieldsProps {
  name: QuorumNodeName
  state: QuorumReplicaState
  focus: DisplayedStepDetails
}

function ReplicaFields({ name, state, focus }: ReplicaFieldsProps) {
  const change = findFieldChangeInDisplayedStep(focus, name, 'copies')
  const before = (change?.before ?? state.copies) as Record<string, ReplicaValue>
  const after = (change?.after ?? state.copies) as Record<string, ReplicaValue>
  const keys = Object.keys(after)
  const isChanged = (key: string) => change !== undefined && !haveSameVersions(before[key], after[key])
  const listed = [...keys.filter(isChanged), ...keys.filter((key) => !isChanged(key))].slice(0, MAX_LISTED_ITEMS)
  return (
    <>
      {listed.map((key) => {
        const copy = after[key] as ReplicaValue
        return (
          <InspectorField key={key} title={`Key ${truncateLabel(key, 8)}`} name={`copy ${key}`}>
            {isChanged(key) ? (
              <ValueDiff
                before={truncateLabel(formatReplicaValue(before[key]), 10)}
                after={truncateLabel(formatReplicaValue(copy), 14)}
              />
            ) : (
              <>
                <b>{truncateLabel(formatReplicaValue(copy), 14)}</b>
                <small className={pane.none}>{formatVersion(copy.version)}</small>
              </>
            )}
          </InspectorField>
        )
      })}
      {keys.length > MAX_LISTED_ITEMS && (
        <InspectorField title="" name="more">
          <span className={pane.none}>and {formatCount(keys.length - MAX_LISTED_ITEMS, 'more key')}</span>
        </InspectorField>
      )}
      {keys.length === 0 && (
        <InspectorField title="Stored keys" name="copies">
          <span className={pane.none}>none</span>
        </InspectorField>
      )}
      {listed.flatMap((key) =>
        (after[key] as ReplicaValue).siblings === undefined
          ? []
          : listVersions(after[key]).map(({ value, version }) => (
              <InspectorField key={`${key} ${version.writer} ${version.seq}`} title="" name={`sibling ${value}`}>
                <b>{truncateLabel(value, 14)}</b>
                <small className={pane.none}>{formatVersion(version)}</small>
              </InspectorField>
            )),
      )}
      {state.hints.slice(0, MAX_LISTED_ITEMS).map(({ home, key, copy, tries }) => (
        <InspectorField key={`${home} ${key}`} title={`Hint for ${truncateLabel(home, 6)}`} name={`hint ${home}`}>
          <b>
            {truncateLabel(key, 8)}: {truncateLabel(formatReplicaValue(copy), 10)}
          </b>
          <small className={pane.none}>{tries === 0 ? 'not sent yet' : `sent ${formatCount(tries, 'time')}`}</small>
        </InspectorField>
      ))}
      {state.refusing > 0 && (
        <InspectorField title="Will refuse" name="refusing">
          <span>its next {state.refusing === 1 ? 'write' : formatCount(state.refusing, 'write')}</span>
        </InspectorField>
      )}
    </>
  )
}

function ClientFields({ state, frame }: { state: QuorumClientState; frame: Frame<unknown> }) {
  const listed = state.operations.slice(-MAX_LISTED_ITEMS).reverse()
  return (
    <>
      {listed.map((item) => (
        <InspectorField key={item.id} title={`${item.do}(${truncateLabel(item.key, 7)})`} name={`operation ${item.id}`}>
          <OperationOutcome operation={item} frame={frame} />
        </InspectorField>
      ))}
      {listed.length === 0 && (
        <InspectorField title="Operations" name="operations">
          <span className={pane.none}>none</span>
        </InspectorField>
      )}
      {state.skew_us !== 0 && (
        <InspectorField title="Clock" name="clock">
          {Math.abs(state.skew_us) / 1000} ms {state.skew_us > 0 ? 'ahead' : 'behind'}
        </InspectorField>
      )}
    </>
  )
}

function OperationOutcome({ operation, frame }: { operation: QuorumPutState | QuorumGetState; frame: Frame<unknown> }) {
  const isPut = operation.do === 'put'
  const have = isPut ? operation.acks.length : operation.answers.length
  const senders = isPut ? operation.acks : sendersOfReplies(takeQuorumOfReplies(operation.answers, operation))
  const waiting = formatQuorumProgress(senders, operation, isPut ? 'ack' : 'answer')
  if (operation.status === 'pending') return <span>{waiting}</span>
  const result = findOperationById(frame.operations, operation.id)?.result as { copy?: ReplicaValue | null } | undefined
  const text = isPut ? formatPutStatus(operation.status) : formatGetResult(operation.status, result?.copy)
  const missed = isPut ? undefined : findWriteMissedByRead(frame, operation)
  return (
    <>
      <b>{truncateLabel(text, 14)}</b>
      <small className={pane.none}>
        {missed
          ? `stale: ${summarizeMissedPut(missed)}`
          : isPut
            ? `${truncateLabel(operation.value, 10)}, ${formatCount(have, 'ack')}`
            : formatCount(have, 'response')}
      </small>
    </>
  )
}
