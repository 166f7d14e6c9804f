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
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { webTiersMessagePath } from '../layout/messages.ts'
import type { WebTiersLayout } from '../layout/tiersLayout.ts'
import type { WebTiersViewModel } from '../model/tiersViewModel.ts'
import { findCachedVersion } from '../model/tiersViewModel.ts'
import styles from './figure.module.css'

const VERSION_HEIGHT = 18

const WIRES = [
  ...[...WEB_TIERS_USERS, ...WEB_SERVER_NODES].map((from) => ({ from, to: LOAD_BALANCER_NODE })),
  { from: BACKGROUND_JOBS_NODE, to: DATABASE_NODE },
  { from: DATABASE_NODE, to: INDEX_NODE },
  { from: BACKGROUND_JOBS_NODE, to: INDEX_NODE },
]

/** The props that all parts of the figure take. */
export interface WebTiersFigureProps {
  picture: WebTiersViewModel
  plan: WebTiersLayout
}

/** Draws the nodes of both tiers, and the paths that the current request has taken between them. */
export function WebTiersNodeShapes({ picture, plan, chosen }: WebTiersFigureProps & { chosen?: Address }) {
  const { frame, sent, active } = picture
  const pathsOf = (ends: readonly { from: Address; to: Address }[]) =>
    ends.map(({ from, to }) => travelPathToSvg(webTiersMessagePath(plan, from, to))).join('')
  return (
    <>
      <path className={styles.rule} d={pathsOf(WIRES)} />
      <path
        className={plan.hasRowLabels ? styles.line : styles.rule}
        d={pathsOf(sent.filter(({ endStep }) => endStep <= frame.cursor))}
      />
      {[...plan.nodeBoxes].map(([name, box]) => {
        const { width, height, depth } = box
        const rx = depth === 1 || depth === 4 ? 8 : height / (height < 20 ? 4 : 2)
        const isDown = !isNodeUp(frame, name)
        const activity = plan.isNarrow ? undefined : describeActivity(frame.state(name))
        const cached = isDown || plan.pitch < height + VERSION_HEIGHT ? undefined : findCachedVersion(picture, name)
        const isThin = depth === 3 && !plan.hasRowLabels
        return (
          <g
            key={name}
            className={styles.node}
            transform={`translate(${formatSvgPoint(box)})`}
            data-node={name}
            data-look={isDown ? 'down' : active.includes(name) ? 'active' : 'idle'}
            data-thin={isThin || undefined}
          >
            {name === chosen && (
              <rect className={styles.halo} {...rectCenteredAt(ORIGIN_POINT, width + 6, height + 6)} rx={rx + 3} />
            )}
            <rect className={styles.body} {...rectCenteredAt(ORIGIN_POINT, width, height)} rx={rx} />
            {isDown && (
              <path
                className={styles.cross}
                d={`M${-width / 2} ${-height / 2}l${width} ${height}m0 ${-height}l${-width} ${height}`}
              />
            )}
            {!isThin && (
              <text className={styles.name} y={activity ? -4 : 4.5}>
                {name}
              </text>
            )}
            {cached && (
              <text className={cached.isStale ? styles.failed : styles.strong} y={-height / 2 - 5}>
                v{cached.version}
              </text>
            )}
            {activity && <text y={13}>{activity}</text>}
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
