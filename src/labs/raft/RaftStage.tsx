import { useMemo, useRef } from 'react'
import type { NetworkPartition } from '../../engine/network/partition.ts'
import { lastLogIndex } from '../../protocols/raft/log.ts'
import type { RaftState } from '../../protocols/raft/state.ts'
import { formatSvgPoint } from '../../scene/geometry.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { usePresenterZoom } from '../../store/zoom.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { type ElementSize, useElementSize } from '../../ui/useSize.ts'
import { type Extent, planOf } from './drawing/plan.ts'
import { onScreen, trafficOf } from './drawing/traffic.ts'
import { Conditions } from './figure/Conditions.tsx'
import styles from './figure/figure.module.css'
import { Logs } from './figure/Logs.tsx'
import { Nodes } from './figure/Nodes.tsx'
import { LAYERS } from './layers.ts'
import { nodeActions } from './menus.ts'
import type { Picture } from './picture/picture.ts'
import { RaftActions } from './RaftActions.tsx'
import { RaftTables } from './RaftTables.tsx'
import { usePicture } from './usePicture.ts'

/** The Raft figure, which shows each server beside its log. */
export function RaftStage() {
  const picture = usePicture()
  return picture && <Stage picture={picture} />
}

function useExtent(): Extent {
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
function roomOf({ width, height }: ElementSize, presenting: boolean, pageZoom: number) {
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

function Stage({ picture }: { picture: Picture }) {
  const { config, frame } = picture
  const { heartbeats, table } = useLayerVisibility(LAYERS)
  const presenting = useView((view) => view.presenting)
  const pageZoom = usePresenterZoom()
  const extent = useExtent()
  const chosen = useView((view) => view.selected)
  const box = useRef<HTMLDivElement>(null)
  const selected = useSelectedNode()
  const size = useElementSize(box)
  const { plan, corner, zoom, messages } = useMemo(() => {
    const room = roomOf(size ?? { width: 900, height: 500 }, presenting, pageZoom)
    const laid = planOf(picture.config, extent, room.width, room.height)
    return {
      ...room,
      plan: laid,
      messages: trafficOf(picture, laid, heartbeats).map((one) => onScreen(one, room.corner, room.zoom)),
    }
  }, [picture, size, presenting, pageZoom, extent, heartbeats])
  return (
    <StageFigure
      box={box}
      size={size}
      label={`Servers ${config.servers.join(', ')} with their logs`}
      ids={frame.addresses}
      selected={selected}
      menuOf={(name) => nodeActions(name, picture)}
      staticLayer={
        <g className={styles.figure} transform={`translate(${formatSvgPoint(corner)}) scale(${zoom})`} data-key-object>
          <Logs picture={picture} plan={plan} focusedServer={selected} />
          <Nodes picture={picture} plan={plan} chosen={chosen} />
          <Conditions picture={picture} plan={plan} />
        </g>
      }
      messages={messages}
      zoom={zoom}
      tableView={table && <RaftTables picture={picture} />}
      layers={LAYERS}
      actions={<RaftActions picture={picture} />}
    />
  )
}
