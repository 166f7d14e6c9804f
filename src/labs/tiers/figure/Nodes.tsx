import type { Address } from '../../../engine/kernel/role.ts'
import { TIERS_USERS } from '../../../protocols/tiers/config.ts'
import type { TiersState } from '../../../protocols/tiers/messages.ts'
import {
  DATABASE_NODE,
  INDEX_NODE,
  JOBS_NODE,
  LOAD_BALANCER_NODE,
  WEB_SERVER_NODES,
} from '../../../protocols/tiers/names.ts'
import { formatSvgPoint } from '../../../scene/geometry.ts'
import { travelPathToSvg } from '../../../scene/way.ts'
import type { Plan } from '../drawing/plan.ts'
import { wayBetween } from '../drawing/traffic.ts'
import type { Picture } from '../picture/picture.ts'
import styles from './figure.module.css'

const WIRES = [
  ...[...TIERS_USERS, ...WEB_SERVER_NODES].map((from) => ({ from, to: LOAD_BALANCER_NODE })),
  { from: JOBS_NODE, to: DATABASE_NODE },
  { from: DATABASE_NODE, to: INDEX_NODE },
  { from: JOBS_NODE, to: INDEX_NODE },
]

/** Draws the nodes of both tiers, and the paths that the current request has taken between them. */
export function Nodes({
  picture: { frame, sent, active },
  plan,
  chosen,
}: {
  picture: Picture
  plan: Plan
  chosen?: Address | undefined
}) {
  const ways = (ends: readonly { from: Address; to: Address }[]) =>
    ends.map(({ from, to }) => travelPathToSvg(wayBetween(plan, from, to))).join('')
  return (
    <>
      <path className={styles.rule} d={ways(WIRES)} />
      <path
        className={plan.hasRowLabels ? styles.way : styles.rule}
        d={ways(sent.filter(({ endStep }) => endStep <= frame.cursor))}
      />
      {[...plan.nodeBoxes].map(([name, seat]) => {
        const { width, height, depth } = seat
        const rx = depth === 1 || depth === 4 ? 8 : height / 2
        const isDown = frame.status(name) !== 'up'
        const doing = plan.isNarrow ? undefined : doingOf(frame.state(name))
        const isThin = depth === 3 && !plan.hasRowLabels
        return (
          <g
            key={name}
            className={styles.node}
            transform={`translate(${formatSvgPoint(seat)})`}
            data-node={name}
            data-look={isDown ? 'down' : active.includes(name) ? 'active' : 'idle'}
            data-thin={isThin || undefined}
          >
            {name === chosen && (
              <rect
                className={styles.halo}
                x={-width / 2 - 3}
                y={-height / 2 - 3}
                width={width + 6}
                height={height + 6}
                rx={rx + 3}
              />
            )}
            <rect className={styles.body} x={-width / 2} y={-height / 2} width={width} height={height} rx={rx} />
            {isDown && (
              <path
                className={styles.cross}
                d={`M${-width / 2} ${-height / 2}l${width} ${height}m0 ${-height}l${-width} ${height}`}
              />
            )}
            {!isThin && (
              <text className={styles.name} y={doing ? -4 : 4.5}>
                {name}
              </text>
            )}
            {doing && <text y={13}>{doing}</text>}
          </g>
        )
      })}
    </>
  )
}

function doingOf(state: TiersState | undefined): string | undefined {
  if (state?.role === 'index') return `queue length: ${state.line.length}`
  if (state?.role === 'database') return `disk reads: ${state.reads}`
  if (state?.role === 'jobs') return state.input ? 'rebuilding index' : 'idle'
  return undefined
}
