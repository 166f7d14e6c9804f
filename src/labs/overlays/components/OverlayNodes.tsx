import { isEmptyRecord } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { TapestryNodeState } from '../../../protocols/overlays/tapestry/routing.ts'
import {
  createCrossMarkSvgPath,
  formatSvgPoint,
  ORIGIN_POINT,
  padRect,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { svgDiamondPath } from '../layout/curves.ts'
import { type DhtFigurePartProps, getOverlayNodeFontSize, type OverlayNodeShape } from '../layout/overlayLayout.ts'
import { getOverlayNodeStatus } from '../model/nodeStatus.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { isRequestTargetAKey } from '../model/requestProgress.ts'
import styles from './figure.module.css'

/** Draws the nodes. If `badges` is true, a badge marks each node that stores the target key or a pointer to it. */
export function OverlayNodes({ picture, plan, badges }: DhtFigurePartProps & { badges: boolean }) {
  return [...plan.marks.values()]
    .sort((a, b) => Number(a.isNamed) - Number(b.isNamed) || a.id - b.id)
    .map((mark) => <PeerShape key={mark.id} mark={mark} picture={picture} badges={badges} />)
}

function badgeOf({ frame, request }: OverlayViewModel, id: DhtId): 'stored' | 'pointer' | undefined {
  const { keys = {}, pointers = {} } = (frame.state(id) ?? {}) as Partial<TapestryNodeState>
  const has = (record: object) =>
    request && isRequestTargetAKey(request) ? request.task.key in record : !isEmptyRecord(record)
  return has(keys) ? 'stored' : has(pointers) ? 'pointer' : undefined
}

function PeerShape({ mark, picture, badges }: { mark: OverlayNodeShape; picture: OverlayViewModel; badges: boolean }) {
  const { id, at, width, height, isNamed, isUnknown } = mark
  const status = getOverlayNodeStatus(picture.frame, id)
  const isActive = id === picture.focusedNode || picture.focus.nodes.includes(id)
  const badge = badges ? badgeOf(picture, id) : undefined
  const pill = (more: number) => ({
    ...padRect(rectCenteredAt(ORIGIN_POINT, width, height), more),
    rx: height / 2 + more,
  })
  return (
    <g
      className={`${styles.peer} ${styles[status] ?? ''} ${isActive ? styles.active : ''} ${isUnknown ? styles.stranger : ''}`}
      transform={`translate(${formatSvgPoint(at)})`}
      data-node={status === 'absent' ? undefined : id}
      data-standing={status}
    >
      {id === picture.chosen && <rect className={styles.halo} {...pill(4)} />}
      <rect className={styles.disc} {...pill(0)} />
      {status === 'down' && <path className={styles.cross} d={createCrossMarkSvgPath(ORIGIN_POINT, height / 2)} />}
      {isNamed && (
        <text dy="0.35em" fontSize={getOverlayNodeFontSize(height)}>
          {id}
        </text>
      )}
      {badge && (
        <path
          className={styles[badge]}
          d={svgDiamondPath({ x: -width / 2 - 2, y: -height / 4 }, 6)}
          data-badge={badge}
        />
      )}
    </g>
  )
}
