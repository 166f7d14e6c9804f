import { max } from 'd3-array'
import { useMemo } from 'react'
import type { NetworkPartition } from '../../../engine/network/partition.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { lastLogIndex } from '../../../protocols/raft/log.ts'
import { isRaftHeartbeat } from '../../../protocols/raft/protocol.ts'
import type { RaftMessage } from '../../../protocols/raft/state.ts'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import { currentConclusion } from '../../../store/player/keySteps.ts'
import { useSteppingMode } from '../../../store/player/player.ts'
import { usePresenterZoom } from '../../../store/presenterZoom.ts'
import { useRunSummaryAvailability } from '../../../store/summary.ts'
import { type FigureSizingRule, useSpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { layOutRaftMessages } from '../layout/messageLayout.ts'
import { layOutRaftPartition } from '../layout/partitionLayout.ts'
import { getVisibleLogIndices, layOutRaftStage, type MaxLogLengthAndTerm } from '../layout/raftLayout.ts'
import { listRaftMajorities } from '../model/majorities.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'
import { RAFT_TOGGLES } from '../model/toggles.ts'
import { useRaftViewModel } from '../model/useRaftViewModel.ts'
import { useRaftRun } from '../typedRun.ts'
import styles from './figure.module.css'
import { getRaftNodeMenuItems } from './menuItems.ts'
import { RaftActionBar } from './RaftActionBar.tsx'
import { RaftClusterAnnotations } from './RaftClusterAnnotations.tsx'
import { RaftLogs } from './RaftLogs.tsx'
import { RaftMajorities } from './RaftMajorities.tsx'
import { RaftNodes } from './RaftNodes.tsx'
import { RaftTableView } from './RaftTableView.tsx'

/** The Raft figure, which shows each server beside its log. */
export function RaftStage() {
  const model = useRaftViewModel()
  return model && <Stage model={model} />
}

function useRunExtent(): MaxLogLengthAndTerm {
  const { recording, length, scenario } = useRaftRun() ?? {}
  return useMemo(() => {
    const states = recording
      ? [
          ...recording.addressesAt(0).map((name) => recording.stateAt(name, 0)),
          ...recording.steps.slice(0, length).map(({ after }) => after),
        ]
      : []
    const servers = states.filter((s) => s !== undefined && s.role !== 'client')
    return {
      entries: max(servers, (s) => lastLogIndex(s)) ?? 0,
      term: max(servers, (s) => s.currentTerm) ?? 0,
      hasIdleClients: !recording?.steps.slice(0, length).some(({ after }) => after?.role === 'client'),
      cut: scenario?.actions.find(({ groups }) => groups)?.groups as NetworkPartition | undefined,
    }
  }, [recording, length, scenario])
}

/** Presenter mode zooms up to 2.1, which makes the smallest text 27 px. */
const SIZING: FigureSizingRule = ({ pageZoom, isPhone, margin }) => ({
  normal: { maxZoom: 1.4, width: 900, height: 500 },
  presenter: { maxZoom: Math.min(2.1, 1.45 * pageZoom), width: 400, height: 260 },
  left: isPhone ? 10 : margin,
  top: isPhone ? 8 : 18,
  bottom: 8,
  minHeight: 160,
})

function Stage({ model }: { model: RaftViewModel }) {
  const { config, frame, servers } = model
  const stage = useStage(RAFT_TOGGLES)
  const { selected, chosen, toggles } = stage
  const space = useSpaceAvailableToFigure({ ...stage, zoom: usePresenterZoom() }, SIZING)
  const extent = useRunExtent()
  const isKeyStep = useSteppingMode() === 'keySteps'
  const opened = useRaftRun()
  // A conclusion is about the whole run, whose last event is usually just a heartbeat.
  const isOutcome = opened !== undefined && currentConclusion(opened) !== undefined
  const isBesideSummary = useRunSummaryAvailability(({ isAvailable }) => isAvailable) && !stage.presenting
  const isQuiet =
    (isOutcome || isBesideSummary) &&
    visibleMessages(frame).every(({ record }) => isRaftHeartbeat(record.message as RaftMessage))
  const layout = useMemo(
    () => layOutRaftStage(config, extent, space.width, space.height, isQuiet),
    [config, extent, space, isQuiet],
  )
  const messages = useMemo(
    () =>
      toggles.messages
        ? convertMessagesToScreenPixels(
            layOutRaftMessages(model, layout, toggles, isKeyStep, isOutcome || isQuiet),
            space.zoom,
            space.origin,
          )
        : [],
    [model, layout, toggles, isKeyStep, isOutcome, isQuiet, space],
  )
  const majorities = useMemo(() => (toggles.majority ? listRaftMajorities(model) : []), [model, toggles])
  // The end of the selected server's log stays visible.
  const indices = getVisibleLogIndices(layout, findByName(servers, selected)?.log.length ?? model.longestLogLength)
  const { needsOutlines } = layOutRaftPartition(frame.networkPartition, layout)
  const shared = { model, layout, majorities, indices, toggles }
  return (
    <StageFigure
      stage={stage}
      subject={frame.featuredMessages && 'message'}
      label={`Servers ${config.servers.join(', ')} with their logs`}
      ids={frame.addresses}
      overlay={needsOutlines && <PartitionOutlines stage={{ ...stage, zoom: space.zoom }} frame={frame} />}
      menuOf={(name) => getRaftNodeMenuItems(name, model)}
      staticShapes={
        <g className={styles.figure} transform={space.transform} data-key-object>
          <RaftMajorities {...shared} />
          <RaftLogs {...shared} isOutcome={isOutcome || (isKeyStep && isBesideSummary)} />
          <RaftNodes {...shared} chosen={chosen} />
          <RaftClusterAnnotations {...shared} />
        </g>
      }
      messages={messages}
      zoom={space.zoom}
      tableView={<RaftTableView model={model} />}
      actions={<RaftActionBar model={model} />}
    />
  )
}
