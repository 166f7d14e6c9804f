import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { WEB_TIERS_USERS } from '../../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../../protocols/tiers/messages.ts'
import {
  BACKGROUND_JOBS_NODE,
  DATABASE_NODE,
  INDEX_NODE,
  LOAD_BALANCER_NODE,
  WEB_SERVER_NODES,
} from '../../../protocols/tiers/names.ts'
import { formatSvgPoint, ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { webTiersMessagePath } from '../layout/messages.ts'
import { findCachedVersion } from '../model/tiersViewModel.ts'
import type { WebTiersScene } from '../scene.ts'

const VERSION_HEIGHT = 18

const LOOKS = {
  idle: { shape: paintShape('muted', 1.5), text: {} },
  active: { shape: paintShape('strong', 2.25), text: { tone: 'strong' } },
  // The outline keeps the text readable on top of the cross.
  down: { shape: paintShape('failed', 1.5), text: { outline: 4, stroke: TONES.failed.tint } },
} as const

const WIRES = [
  ...[...WEB_TIERS_USERS, ...WEB_SERVER_NODES].map((from) => ({ from, to: LOAD_BALANCER_NODE })),
  { from: BACKGROUND_JOBS_NODE, to: DATABASE_NODE },
  { from: DATABASE_NODE, to: INDEX_NODE },
  { from: BACKGROUND_JOBS_NODE, to: INDEX_NODE },
]

/** Draws the nodes of both tiers, and the paths that the current request has taken between them. */
export function WebTiersNodeShapes({ model, layout, chosen }: WebTiersScene) {
  const { frame, sent, active } = model
  const pathsOf = (ends: readonly { from: Address; to: Address }[]) =>
    ends.map(({ from, to }) => travelPathToSvg(webTiersMessagePath(layout, from, to))).join('')
  return (
    <>
      <path {...paintLine('faint')} d={pathsOf(WIRES)} />
      <path
        {...(layout.hasRowLabels ? paintLine('muted', 1.3) : paintLine('faint'))}
        d={pathsOf(sent.filter(({ endStep }) => endStep <= frame.cursor))}
      />
      {[...layout.nodeBoxes].map(([name, box]) => {
        const { width, height, depth } = box
        const rx = depth === 1 || depth === 4 ? 8 : height / (height < 20 ? 4 : 2)
        const isDown = !isNodeUp(frame, name)
        const activity = layout.isNarrow ? undefined : describeActivity(frame.state(name))
        const cached = isDown || layout.pitch < height + VERSION_HEIGHT ? undefined : findCachedVersion(model, name)
        const isThin = depth === 3 && !layout.hasRowLabels
        const look = isDown ? 'down' : active.includes(name) ? 'active' : 'idle'
        const textStyle = { size: 13, ...LOOKS[look].text }
        return (
          <g
            key={name}
            cursor="pointer"
            textAnchor="middle"
            transform={`translate(${formatSvgPoint(box)})`}
            data-node={name}
            data-look={look}
          >
            {name === chosen && (
              <rect
                {...paintLine('strong', 1.5)}
                {...rectCenteredAt(ORIGIN_POINT, width + 6, height + 6)}
                rx={rx + 3}
              />
            )}
            <rect
              {...rectCenteredAt(ORIGIN_POINT, width, height)}
              rx={rx}
              {...LOOKS[look].shape}
              {...(isThin && { strokeWidth: 0.5 })}
            />
            {isDown && (
              <path
                {...paintLine('failed', 1.8)}
                d={`M${-width / 2} ${-height / 2}l${width} ${height}m0 ${-height}l${-width} ${height}`}
              />
            )}
            {!isThin && <FigureText x={0} y={activity ? -8.5 : 0} text={name} weight={650} {...textStyle} />}
            {cached && (
              <FigureText
                x={0}
                y={-height / 2 - 9.5}
                text={`v${cached.version}`}
                size={13}
                tone={cached.isStale ? 'failed' : 'strong'}
                weight={650}
              />
            )}
            {activity && <FigureText x={0} y={8.5} text={activity} {...textStyle} />}
          </g>
        )
      })}
    </>
  )
}

function describeActivity(state: WebTiersNodeState | undefined): string | undefined {
  if (state?.role === 'index') return `queue length: ${state.line.length}`
  if (state?.role === 'database') return `disk reads: ${state.reads}`
  if (state?.role === 'jobs') return state.input ? 'rebuilding index' : 'idle'
  return undefined
}
