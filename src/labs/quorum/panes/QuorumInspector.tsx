import { formatCount } from '../../../engine/text/plural.ts'
import {
  formatReplicaValue,
  type QuorumClientState,
  type QuorumNodeName,
  type QuorumReplicaState,
} from '../../../protocols/quorum/messages.ts'
import { haveSameVersions, listVersions, type ReplicaValue } from '../../../protocols/quorum/versions.ts'
import { findFieldChangeInCurrentStep, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { useIsNodeSelected } from '../../../store/view.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import pane from '../../../ui/panes/NodeInspector.module.css'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { buildQuorumNodeMenu } from '../actions/nodeActions.ts'
import { MerkleTrees } from '../merkle/MerkleTrees.tsx'
import { merkleComparisonAt } from '../merkle/merkleComparison.ts'
import { formatWriteVersion } from '../text.ts'
import { useQuorumRun } from '../typedRun.ts'

/** Shows the state of one replica or client before and after the current event. */
export function QuorumInspector() {
  const opened = useQuorumRun()
  const name = useSelectedNode() as QuorumNodeName | undefined
  // Whether the user has clicked a node. Otherwise the inspector shows the node of the current event, without action
  // buttons.
  const isChosen = useIsNodeSelected()
  if (opened === undefined) return null
  const { frame } = opened
  const { config } = opened.scenario
  const state = name === undefined ? undefined : frame.state(name)
  if (name === undefined || state === undefined) {
    return <EmptyInspector hint="Click a replica or a client to see its state." />
  }
  const comparison = merkleComparisonAt(frame, name, config)
  return (
    <NodeInspector
      address={name}
      title={state.role === 'replica' ? 'Replica' : 'Client'}
      actions={isChosen ? buildQuorumNodeMenu(name, frame, config).slice(0, MAX_BUTTONS) : []}
      below={comparison && <MerkleTrees shown={comparison} width={330} height={150} />}
    >
      {state.role === 'replica' ? (
        <ReplicaFields
          state={state}
          change={findFieldChangeInCurrentStep(getDisplayedStepDetails(frame), name, 'copies')}
        />
      ) : (
        <ClientFields state={state} />
      )}
    </NodeInspector>
  )
}

/** The number of items from the node's menu that also appear here as buttons. */
const MAX_BUTTONS = 2
/** The pane lists at most this many keys or hints, so that it does not become too tall. */
const MAX_LISTED_ITEMS = 2

const MutedField = ({ text, ...field }: Record<'title' | 'name' | 'text', string>) => (
  <InspectorField {...field}>
    <span className={pane.none}>{text}</span>
  </InspectorField>
)

/** A value in bold, followed by a muted detail such as its version. */
function ValueWithDetail({ value, detail }: { value: string; detail: string }) {
  return (
    <>
      <b>{truncateLabel(value, 14)}</b>
      <small className={pane.none}>{detail}</small>
    </>
  )
}

/** `change` holds the replica's stored values before and after the last step, if that step changed them. */
function ReplicaFields({
  state,
  change,
}: {
  state: QuorumReplicaState
  change?: { before?: unknown; after?: unknown }
}) {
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
              <ValueWithDetail value={formatReplicaValue(copy)} detail={formatWriteVersion(copy.version)} />
            )}
          </InspectorField>
        )
      })}
      {keys.length > MAX_LISTED_ITEMS && (
        <MutedField title="" name="more" text={`and ${formatCount(keys.length - MAX_LISTED_ITEMS, 'more key')}`} />
      )}
      {keys.length === 0 && <MutedField title="Stored keys" name="copies" text="none" />}
      {listed.flatMap((key) =>
        after[key]?.siblings === undefined
          ? []
          : listVersions(after[key]).map(({ value, version }) => (
              <InspectorField key={`${key} ${version.writer} ${version.seq}`} title="" name={`sibling ${value}`}>
                <ValueWithDetail value={value} detail={formatWriteVersion(version)} />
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

/** A client's requests are on its belief card. */
function ClientFields({ state: { skew_us } }: { state: QuorumClientState }) {
  return (
    <InspectorField title="Clock" name="clock">
      {skew_us === 0 ? 'correct' : `${Math.abs(skew_us) / 1000} ms ${skew_us > 0 ? 'ahead' : 'behind'}`}
    </InspectorField>
  )
}
