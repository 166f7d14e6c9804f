import { least } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, ORIGIN_POINT, padRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import {
  getCountPosition,
  type RaftLayout,
  type RaftNodePositionAndSize,
  type RaftViewModelAndLayoutProps,
} from '../layout/raftLayout.ts'
import { getRaftDisplayedRole, type RaftServerViewModel } from '../model/raftViewModel.ts'
import { fitRaftRoleAndTerm, formatRaftRole, listRaftClientRequests } from '../model/text.ts'
import { listRaftClientsToDraw } from '../model/visibleClients.ts'
import styles from './figure.module.css'

interface RaftNodesProps extends RaftViewModelAndLayoutProps {
  chosen?: Address | undefined
}

/** Draws the servers with their roles and election timers, and the clients with their latest request. */
export function RaftNodes(props: RaftNodesProps) {
  const { model, layout, chosen, toggles, majorities } = props
  const { servers } = model
  const nextToTimeOut = least(servers, ({ timeLeft }) => timeLeft?.ms)
  return (
    <>
      {servers.map((server) => (
        <ServerShape
          key={server.name}
          server={toggles.timers ? server : { ...server, timeLeft: undefined }}
          layout={layout}
          isChosen={server.name === chosen}
          timesOutNext={server === nextToTimeOut}
          hasCount={majorities.some(
            (other) => other.collector === server.name && getCountPosition(other, layout) === 'card',
          )}
        />
      ))}
      {toggles.clients &&
        listRaftClientsToDraw(model, layout.x.lane > 0, chosen).map((name) => (
          <ClientCard key={name} name={name} {...props} />
        ))}
    </>
  )
}

function ClientCard({ name, model: { frame }, layout, chosen }: RaftNodesProps & { name: string }) {
  const { x, y, width, radius: fullRadius } = layout.nodes.get(name) as RaftNodePositionAndSize
  const last = listRaftClientRequests(frame).findLast(({ client }) => client === name)
  const isUp = isNodeUp(frame, name)
  // A client stays small until it sends a request.
  const radius = last ? Math.min(fullRadius, 28) : 13
  const isTall = radius >= 20
  const size = radius >= 26 ? 15 : 13
  const title = truncateTextToWidth(width >= 110 && name.length <= 2 ? `Client ${name}` : name, width - 20, size)
  const statuses = isUp
    ? last
      ? [`${last.asked} ${last.answer}`, last.answer, ...(last.answer === 'pending' ? ['waits'] : [])]
      : ['idle']
    : ['crashed']
  const statusWidth = width - 20 - (isTall ? 0 : estimateTextWidth(title, size))
  const box = {
    ...rectCenteredAt(ORIGIN_POINT, width, 2 * radius),
    ...(!last && name.length <= 2 && { width: Math.min(width, 136) }),
  }
  return (
    <g
      className={styles.node}
      transform={`translate(${x} ${y})`}
      fontSize={size}
      data-node={name}
      data-role={isUp ? 'client' : 'crashed'}
      data-unused={(isUp && !last) || undefined}
      data-idle={(isUp && frame.last?.node !== name && last?.answer !== 'pending') || undefined}
    >
      {name === chosen && <rect className={styles.halo} {...padRect(box, 3)} rx={12} />}
      <rect className={styles.body} {...box} rx={9} />
      {/* On one line, centered text would move the name whenever the status changes. */}
      <text {...(isTall ? { y: -5, textAnchor: 'middle' } : { x: box.x + 8, y: 4.5 })}>
        <tspan className={styles.strong}>{title}</tspan>
        <tspan className={last && styles.asked} {...(isTall ? { x: 0, dy: size + 6 } : { dx: 8 })}>
          {firstTextThatFits(statuses, statusWidth, size)}
        </tspan>
      </text>
    </g>
  )
}

export function ElectionTimerArc({ radius, part }: { radius: number; part: number }) {
  return (
    <g fill="none" strokeWidth={3}>
      <circle className={styles.track} r={radius} />
      <circle
        className={styles.timer}
        r={radius}
        pathLength={1}
        strokeDasharray={`${part.toFixed(3)} 1`}
        transform="rotate(-90)"
      />
    </g>
  )
}

interface ServerShapeProps {
  server: RaftServerViewModel
  layout: RaftLayout
  isChosen: boolean
  /** Only the timer that fires next is labeled. */
  timesOutNext: boolean
  /** Whether the count of the server's votes takes the rest of its card. */
  hasCount: boolean
}

function ServerShape({ server, layout, isChosen, timesOutNext, hasCount }: ServerShapeProps) {
  const { name, s, isUp, timeLeft } = server
  const { x, cardHeight, isStacked } = layout
  const box = layout.nodes.get(name) as RaftNodePositionAndSize
  const { radius } = box
  const role = getRaftDisplayedRole(server)
  const size = radius >= 18 && name.length < 4 ? 17 : 13
  const corner = radius * 0.74
  const textWidth = x.rolesEnd - x.roles - (layout.isNarrow ? 2 : 6)
  const isOneLine = hasCount || isStacked || cardHeight < 34
  const term = `term ${s.currentTerm}`
  // A vote matters only until the server knows the leader.
  const hasVoted = role === 'follower' && s.leaderId === null && s.votedFor !== null
  const timeouts =
    timesOutNext && timeLeft ? [`${term}, timeout in ${timeLeft.ms} ms`, `${term}, timer at ${timeLeft.ms} ms`] : []
  const status = hasVoted ? `${term}, voted for ${s.votedFor}` : firstTextThatFits(timeouts, textWidth, 13) || term
  const lines = isOneLine
    ? [
        (hasVoted && firstTextThatFits([status, `${term}, vote: ${s.votedFor}`], textWidth, 13)) ||
          fitRaftRoleAndTerm(formatRaftRole(server), s.currentTerm, textWidth),
      ]
    : [formatRaftRole(server), status]
  const textTop = isStacked ? 2 - cardHeight / 2 : hasCount ? (cardHeight < 59 ? -17 : -29) : -8.5 * lines.length
  return (
    <g className={styles.node} transform={`translate(${formatSvgPoint(box)})`} data-node={name} data-role={role}>
      <rect
        fill={server.hasNewStatus ? 'var(--chg-tint)' : 'transparent'}
        x={x.roles - box.x - 4}
        y={textTop}
        width={textWidth + 6}
        height={17 * lines.length + 1}
        rx={4}
      />
      {lines.map((line, i) => (
        <text
          key={i}
          className={i === 0 ? styles.role : undefined}
          x={x.roles - box.x}
          y={textTop + 17 * i + 13}
          fontSize={i === 0 && !isOneLine ? 15 : 13}
        >
          {truncateTextToWidth(line, textWidth, 13)}
        </text>
      ))}
      {isChosen && <circle className={styles.halo} r={radius + 7} />}
      {timeLeft && <ElectionTimerArc radius={radius + (layout.hasTimerRing ? 2 : -1)} part={timeLeft.part} />}
      <circle className={styles.body} r={radius - 2} data-small={!layout.hasTimerRing || undefined} />
      <text className={styles.strong} fontSize={size} y={size * 0.35} textAnchor="middle">
        {truncateTextToWidth(name, 2 * radius, size)}
      </text>

      {!isUp && (
        <path
          className={styles.cross}
          d={`M${corner} ${-corner}${s.isPaused ? 'm0 -8v11m6 0v-11' : 'm-3 -7l10 10m0 -10l-10 10'}`}
        />
      )}
    </g>
  )
}
