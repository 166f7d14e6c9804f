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
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { svgDiamondPath } from '../layout/curves.ts'
import { type DhtFigurePartProps, getOverlayNodeFontSize, type OverlayNodeShape } from '../layout/overlayLayout.ts'
import { getOverlayNodeStatus } from '../model/nodeStatus.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { isRequestTargetAKey } from '../model/requestProgress.ts'
import { OVERLAY_PAINTS } from './overlayMarks.tsx'

const NODE_LOOKS = {
  member: { shape: paintShape('muted'), text: {} },
  active: { shape: paintShape('strong'), text: { tone: 'strong' } },
  joining: { shape: { ...paintShape('joining'), strokeDasharray: '5 3' }, text: { tone: 'joining' } },
  absent: { shape: { ...paintShape('faint'), strokeDasharray: '5 3' }, text: { tone: 'muted', weight: 400 } },
  down: { shape: paintShape('failed'), text: { tone: 'strong', outline: 4, stroke: TONES.failed.tint } },
} as const

/** Draws the nodes. If `badges` is true, a badge marks each node that stores the target key or a pointer to it. */
export function OverlayNodes({ picture, plan, badges }: DhtFigurePartProps & { badges?: boolean }) {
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

function PeerShape({ mark, picture, badges }: { mark: OverlayNodeShape; picture: OverlayViewModel; badges?: boolean }) {
  const { id, at, width, height, isNamed, isUnknown } = mark
  const status = getOverlayNodeStatus(picture.frame, id)
  const isActive = id === picture.focusedNode || picture.focus.nodes.includes(id)
  const badge = badges ? badgeOf(picture, id) : undefined
  const pill = (more: number) => ({
    ...padRect(rectCenteredAt(ORIGIN_POINT, width, height), more),
    rx: height / 2 + more,
  })
  const look = NODE_LOOKS[status === 'member' && isActive ? 'active' : status]
  return (
    <g
      transform={`translate(${formatSvgPoint(at)})`}
      cursor={status === 'absent' ? undefined : 'pointer'}
      data-node={status === 'absent' ? undefined : id}
      data-standing={status}
    >
      {id === picture.chosen && <rect {...pill(4)} {...paintShape('strong', 2)} />}
      <rect
        {...pill(0)}
        strokeDasharray={isUnknown ? '1.5 2.5' : undefined}
        {...look.shape}
        strokeWidth={isActive ? 2.25 : 1.5}
      />
      {status === 'down' && (
        <path d={createCrossMarkSvgPath(ORIGIN_POINT, height / 2)} {...paintLine('failed', 2)} strokeLinecap="round" />
      )}
      {isNamed && (
        <FigureText
          {...ORIGIN_POINT}
          text={id}
          size={getOverlayNodeFontSize(height)}
          weight={600}
          anchor="middle"
          letterSpacing="-0.02em"
          {...look.text}
        />
      )}
      {badge && (
        <path
          {...OVERLAY_PAINTS[badge]}
          d={svgDiamondPath({ x: -width / 2 - 2, y: -height / 4 }, 6)}
          data-badge={badge}
        />
      )}
    </g>
  )
}
