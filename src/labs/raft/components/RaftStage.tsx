import { useMemo, useRef } from 'react'
import type { NetworkPartition } from '../../../engine/network/partition.ts'
import { lastLogIndex } from '../../../protocols/raft/log.ts'
import type { RaftState } from '../../../protocols/raft/state.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { usePresenterZoom } from '../../../store/presenterZoom.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { type ElementSize, useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useLayerVisibility } from '../../../ui/stage/useLayerVisibility.ts'
import { layOutRaftMessages, transformMessageToScreen } from '../layout/messageLayout.ts'
import { layOutRaftStage, type RaftRunExtent } from '../layout/raftLayout.ts'
import { RAFT_LAYERS } from '../model/layers.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'
import { useRaftViewModel } from '../model/useRaftViewModel.ts'
import styles from './figure.module.css'
import { getRaftNodeActions } from './menuItems.ts'
import { RaftActions } from './RaftActions.tsx'
import { RaftLogs } from './RaftLogs.tsx'
import { RaftNodes } from './RaftNodes.tsx'
import { RaftStageAnnotations } from './RaftStageAnnotations.tsx'
import { RaftTables } from './RaftTables.tsx'

/** The Raft figure, which shows each server beside its log. */
export function RaftStage() {
  const picture = useRaftViewModel()
  return picture && <Stage picture={picture} />
}

function useRunExtent(): RaftRunExtent {
  const { recording, length, scenario } = useSession(({ opened }) => opened) ?? {}
  return useMemo(() => {
    const states = recording
      ? [
          ...recording.addressesAt(0).map((name) => recording.stateAt(name, 0)),
          ...recording.steps.slice(0, length).map(({ after }) => after),
        ]
      : []
    const servers = (states as (RaftState | undefined)[]).filter((s) => s !== undefined && s.role !== 'client')
    return {
      entries: servers.reduce((most, s) => Math.max(most, lastLogIndex(s)), 0),
      term: servers.reduce((most, s) => Math.max(most, s.currentTerm), 0),
      cut: scenario?.actions.find(({ groups }) => groups)?.groups as NetworkPartition | undefined,
    }
  }, [recording, length, scenario])
}

/**
 * Returns the zoom and the space available for the figure. At a zoom of 2.1, the smallest text in presenter mode is 27
 * px.
 */
function getAvailableSpace({ width, height }: ElementSize, presenting: boolean, pageZoom: number) {
  const zoom = Math.max(
    1,
    presenting ? Math.min(2.1, 1.45 * pageZoom, width / 400, height / 260) : Math.min(1.4, width / 900, height / 500),
  )
  const corner = { x: width < 560 ? 10 : width < 860 ? 20 : 32, y: 6 }
  // On a narrow stage, the action bar takes two rows.
  const below = presenting || width < 560 ? 10 : width < 640 ? 116 : 80
  return {
    zoom,
    corner,
    width: (width - 2 * corner.x) / zoom,
    height: Math.max(160, (height - below) / zoom),
  }
}

function Stage({ picture }: { picture: RaftViewModel }) {
  const { config, frame } = picture
  const { heartbeats, table } = useLayerVisibility(RAFT_LAYERS)
  const presenting = useView((view) => view.presenting)
  const pageZoom = usePresenterZoom()
  const extent = useRunExtent()
  const chosen = useView((view) => view.selected)
  const box = useRef<HTMLDivElement>(null)
  const selected = useSelectedNode()
  const size = useElementSize(box)
  const { plan, corner, zoom, messages } = useMemo(() => {
    const space = getAvailableSpace(size ?? { width: 900, height: 500 }, presenting, pageZoom)
    const layout = layOutRaftStage(picture.config, extent, space.width, space.height)
    return {
      ...space,
      plan: layout,
      messages: layOutRaftMessages(picture, layout, heartbeats).map((item) =>
        transformMessageToScreen(item, space.corner, space.zoom),
      ),
    }
  }, [picture, size, presenting, pageZoom, extent, heartbeats])
  return (
    <StageFigure
      box={box}
      size={size}
      label={`Servers ${config.servers.join(', ')} with their logs`}
      ids={frame.addresses}
      selected={selected}
      menuOf={(name) => getRaftNodeActions(name, picture)}
      staticLayer={
        <g className={styles.figure} transform={`translate(${formatSvgPoint(corner)}) scale(${zoom})`} data-key-object>
          <RaftLogs picture={picture} plan={plan} focusedServer={selected} />
          <RaftNodes picture={picture} plan={plan} chosen={chosen} />
          <RaftStageAnnotations picture={picture} plan={plan} />
        </g>
      }
      messages={messages}
      zoom={zoom}
      tableView={table && <RaftTables picture={picture} />}
      layers={RAFT_LAYERS}
      actions={<RaftActions picture={picture} />}
    />
  )
}
