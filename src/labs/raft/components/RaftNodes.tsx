import { least } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, ORIGIN_POINT, padRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import {
  getCountPosition,
  type RaftLayout,
  type RaftNodePositionAndSize,
  type RaftViewModelAndLayoutProps,
} from '../layout/raftLayout.ts'
import {
  getRaftDisplayedRole,
  listRaftClientsToDraw,
  type RaftDisplayedRole,
  type RaftServerViewModel,
} from '../model/raftViewModel.ts'
import { fitRaftRoleAndTerm, formatRaftRole, listRaftClientRequests } from '../model/text.ts'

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
  const isPending = last !== undefined && last.operation.result === undefined
  const isIdle = isUp && frame.last?.node !== name && !isPending
  const tone = isIdle ? 'muted' : 'strong'
  const paint =
    isUp && !last ? { fill: TONES.background.tint } : paintShape(!isUp ? 'failed' : isIdle ? 'faint' : 'plain', 1.4)
  // A client stays small until it sends a request.
  const radius = last ? Math.min(fullRadius, 28) : 13
  const isTall = radius >= 20
  const size = radius >= 26 ? 15 : 13
  const title = truncateTextToWidth(width >= 110 && name.length <= 2 ? `Client ${name}` : name, width - 20, size)
  const statuses = isUp
    ? last
      ? [`${last.asked} ${last.answer}`, last.answer, ...(isPending ? ['waits'] : [])]
      : ['idle']
    : ['crashed']
  const statusWidth = width - 20 - (isTall ? 0 : estimateTextWidth(title, size))
  const box = {
    ...rectCenteredAt(ORIGIN_POINT, width, 2 * radius),
    ...(!last && name.length <= 2 && { width: Math.min(width, 136) }),
  }
  return (
    <g
      cursor="pointer"
      transform={`translate(${x} ${y})`}
      fontSize={size}
      data-node={name}
      data-role={isUp ? 'client' : 'crashed'}
    >
      {name === chosen && <rect {...padRect(box, 3)} rx={12} {...paintLine(tone, 1.5)} />}
      <rect {...box} rx={9} {...paint} />
      {/* On one line, centered text would move the name whenever the status changes. */}
      <text {...(isTall ? { y: -5, textAnchor: 'middle' } : { x: box.x + 8, y: 4.5 })}>
        <tspan fill={TONES[tone].ink} fontWeight={650}>
          {title}
        </tspan>
        <tspan
          {...(last && { fill: TONES.key.ink, fontWeight: 600 })}
          {...(isTall ? { x: 0, dy: size + 6 } : { dx: 8 })}
        >
          {firstTextThatFits(statuses, statusWidth, size)}
        </tspan>
      </text>
    </g>
  )
}

export function ElectionTimerArc({ radius, part }: { radius: number; part: number }) {
  return (
    <>
      <circle {...paintLine('background', 3)} r={radius} />
      <circle
        {...paintLine('muted', 3)}
        r={radius}
        pathLength={1}
        strokeDasharray={`${part.toFixed(3)} 1`}
        transform="rotate(-90)"
      />
    </>
  )
}

/** The outline of a server, for the roles that differ from a follower. */
const ROLE_PAINTS: Partial<Record<RaftDisplayedRole, object>> = {
  nonmember: { stroke: TONES.joining.line, strokeWidth: 2, strokeDasharray: '5 3' },
  crashed: paintShape('failed', 1.4),
  stopped: { ...paintShape('failed', 1.4), fill: 'var(--sunken)' },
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
  const roleStyle =
    role === 'follower' ? ({ tone: 'muted' } as const) : ({ tone: isUp ? 'strong' : 'failed', weight: 650 } as const)
  const paint = role === 'leader' ? paintShape('strong', layout.hasTimerRing ? 4 : 2.5) : ROLE_PAINTS[role]
  const textTop = isStacked ? 2 - cardHeight / 2 : hasCount ? (cardHeight < 59 ? -17 : -29) : -8.5 * lines.length
  return (
    <g cursor="pointer" transform={`translate(${formatSvgPoint(box)})`} data-node={name} data-role={role}>
      <rect
        fill={server.hasNewStatus ? TONES.changed.tint : 'transparent'}
        x={x.roles - box.x - 4}
        y={textTop}
        width={textWidth + 6}
        height={17 * lines.length + 1}
        rx={4}
      />
      {lines.map((line, i) => (
        <FigureText
          key={i}
          x={x.roles - box.x}
          y={textTop + 17 * i + 8}
          text={truncateTextToWidth(line, textWidth, 13)}
          size={i === 0 && !isOneLine ? 15 : 13}
          {...(i === 0 && roleStyle)}
        />
      ))}
      {isChosen && <circle r={radius + 7} {...paintLine('strong', 1.5)} />}
      {timeLeft && <ElectionTimerArc radius={radius + (layout.hasTimerRing ? 2 : -1)} part={timeLeft.part} />}
      <circle r={radius - 2} {...paintShape('plain', 1.4)} {...paint} />
      <FigureText x={0} y={0} text={name} width={2 * radius} size={size} tone="strong" weight={650} anchor="middle" />
      {!isUp && (
        <path
          {...paintLine('failed', 3)}
          d={`M${corner} ${-corner}${s.isPaused ? 'm0 -8v11m6 0v-11' : 'm-3 -7l10 10m0 -10l-10 10'}`}
        />
      )}
    </g>
  )
}
