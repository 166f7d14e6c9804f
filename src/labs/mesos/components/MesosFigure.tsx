import { Lock } from 'lucide-react'
import { type MouseEvent, memo } from 'react'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import {
  formatAmountInWords,
  formatResourcesInWords,
  resourceAmount,
  resourceKindsOf,
} from '../../../protocols/mesos/resources.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, type Point, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import { MESOS_ARROW, type OfferArrow } from '../layout/capsules.ts'
import { type AgentShape, type FrameworkShape, widthOfMesosTaskChip } from '../layout/nodeShapes.ts'
import { fitResourceCells, heightOfResourceCells } from '../layout/resourceCells.ts'
import type { MesosStageLayout } from '../layout/stageLayout.ts'
import { TASK_CARD_PADDING, type TaskCardShape } from '../layout/taskCards.ts'
import type { OfferTicketRow } from '../layout/ticketRows.ts'
import { getFrameworkColors, getFrameworkFill } from '../model/frameworkStyle.ts'
import { formatMesosMasterTitle } from '../text.ts'
import { AgentMapOutlines } from './agent-map/AgentMap.tsx'
import {
  getFadingClassOfAgent,
  MESOS_TITLE,
  MesosArrowhead,
  MesosDottedArrow,
  MesosHighlightedText,
  MesosMovingShapes,
  MesosNodeCard,
  MesosTaskChip,
  PATH_AHEAD_PAINT,
} from './figureParts.tsx'
import { MesosAgentCard } from './MesosAgentCard.tsx'
import styles from './MesosFigure.module.css'
import { type MesosFigureProps, MesosMasterCard } from './MesosMasterCard.tsx'
import { ResourceCells } from './ResourceCells.tsx'
import { DominantShareDiagram } from './share-diagram/DominantShareDiagram.tsx'

interface ClusterFigureProps extends MesosFigureProps {
  onOpenMessage?: ((message: MessageId, at: Point) => void) | undefined
}

/** Draws the agents, the master and the frameworks, in figure units. Messages are drawn separately. */
export function MesosFigure(props: ClusterFigureProps) {
  const { diagram, agents, master } = props.scene
  return (
    <g className={styles.figure} data-key-object="">
      {diagram ? (
        <DominantShareDiagram diagram={diagram} agent={agents.length === 1 ? agents[0] : undefined} master={master} />
      ) : (
        <Cluster {...props} />
      )}
    </g>
  )
}

function Cluster({ onOpenMessage, ...props }: ClusterFigureProps) {
  const { scene } = props
  const { layout, agentSummary } = scene
  const { master, agentArea } = layout
  const [firstFramework] = layout.frameworks.values()
  // All cards write their shares in the same form.
  const hasShortShares = scene.frameworks.some(
    (framework) => estimateTextWidth(framework.share[0] ?? '', 13) > measureFrameworkTitle(framework).noteWidth,
  )
  const isNumbered = scene.arrows.some(({ number }) => number)
  return (
    <>
      {layout.isWide && (
        <>
          <Heading box={agentArea} title={agentSummary ? '' : 'Agents'} notes={agentSummary ?? ['run the tasks']} />
          <Heading
            box={{ ...master, width: master.width + 100 }}
            title={formatMesosMasterTitle(scene.master.name)}
            notes={
              scene.master.status === 'down'
                ? []
                : [scene.standbys.length > 0 ? 'is the leader' : 'offers the free resources']
            }
          />
          {firstFramework && (
            <Heading box={{ ...firstFramework, y: master.y }} title="Frameworks" notes={['place tasks']} />
          )}
        </>
      )}
      {scene.rows.map(
        (row, i) =>
          row.isOffered &&
          !row.isDeclined && (
            <OfferBand key={row.box.y} row={row} agent={layout.hasRows ? scene.agents[i] : undefined} {...props} />
          ),
      )}
      {scene.agents.map((agent) => (
        <MesosAgentCard key={agent.name} agent={agent} />
      ))}
      {scene.arrows.map((arrow) => (
        <LabeledArrow key={arrow.curve.from.y + arrow.label + arrow.curve.to.y} arrow={arrow} />
      ))}
      {scene.frameworks.map((framework) => (
        <FrameworkCard key={framework.name} framework={framework} hasShortShare={hasShortShares} />
      ))}
      {scene.standbys.map(({ box, role, ...node }) => {
        const { x, y } = rectCenter(box)
        return (
          // In a failover, the new leader trades places with the old leader.
          <g key={node.name} data-arrangement="standby">
            <MesosNodeCard node={node} box={box}>
              <FigureText
                {...MESOS_TITLE}
                x={x}
                y={y - 8}
                text={formatMesosMasterTitle(node.name)}
                size={14}
                anchor="middle"
              />
              <FigureText
                x={x}
                y={y + 9}
                text={role}
                size={13}
                anchor="middle"
                tone={node.status === 'down' ? 'failed' : 'muted'}
              />
            </MesosNodeCard>
          </g>
        )
      })}
      <MesosMasterCard {...props} />
      {scene.taskCards.map((card) => (
        <TaskCard key={card.place.name} card={card} layout={layout} isNumbered={isNumbered} onOpen={onOpenMessage} />
      ))}
      {scene.map && <AgentMapOutlines {...scene.map} />}
    </>
  )
}

function Heading({ box, title, notes }: { box: PixelRect; title: string; notes: readonly string[] }) {
  const [y, indent] = [box.y - 30, title ? estimateTextWidth(title, 14) + 8 : 0]
  return (
    <>
      <FigureText {...MESOS_TITLE} x={box.x} y={y} text={title} size={14} />
      <FigureText x={box.x + indent} y={y} text={notes} width={box.width - indent} tone="muted" />
    </>
  )
}

interface OfferBandProps extends MesosFigureProps {
  row: OfferTicketRow
  /** Undefined if the band comes from a grid of agents. */
  agent: AgentShape | undefined
}

/** The band that carries an agent's free cells into its part of the offer. */
function OfferBand({ row: { name, box: to, isHighlighted, isLocked }, agent, scene }: OfferBandProps) {
  const place = agent?.place
  const hasTask = scene.taskCards.some((card) => card.place.name === name)
  const from = place?.box ?? scene.layout.agentArea
  const [x, y] = [from.x + from.width, place?.middle ?? rectCenter(to).y]
  const [width, height] = [
    to.x - x,
    place ? heightOfResourceCells(place.scale) + (place.box.height > 120 && hasTask ? 26 : 8) : 56,
  ]
  const hasLock = scene.showsLocks || (isLocked && width < 60)
  const { tint, ink } = TONES[isLocked ? 'failed' : 'message']
  const lockSize = Math.min(26, width - 2, height - 2)
  return (
    <g className={getFadingClassOfAgent(agent)}>
      <rect x={x} y={y - height / 2} width={width} height={height} fill={tint} />
      {hasLock && <Lock x={x + (width - lockSize) / 2} y={y - lockSize / 2} size={lockSize} color={ink} />}
      {!hasLock && !hasTask && (
        <FigureText
          x={x + width / 2}
          y={y}
          text={isLocked ? ['locked'] : ['free →', '→']}
          width={width - (width > 80 ? 20 : 6)}
          size={15}
          weight={isHighlighted ? 600 : 500}
          fill={ink}
          anchor="middle"
        />
      )}
    </g>
  )
}

function LabeledArrow({ arrow: { curve, tip, label, labelBox, reply, number } }: { arrow: OfferArrow }) {
  const color = reply ? 'var(--msg)' : 'var(--ink-3)'
  return (
    <g data-sent-now={reply?.look.sentNow}>
      <path d={travelPathToSvg(curve)} fill="none" stroke={color} strokeWidth={reply ? 3.5 : 1.5} />
      <MesosArrowhead base={curve.to} tip={tip} fill={color} />
      <ArrowLabel {...rectCenter(labelBox)} text={label} number={number} isCurrent={reply !== undefined} />
    </g>
  )
}

const BADGE = { size: 20, pitch: 25 } as const

const widthOfArrowLabel = (text: string, number: number | undefined): number =>
  estimateTextWidth(text, 14, 'code') + (number ? BADGE.pitch : 0)

interface ArrowLabelProps extends Point {
  text: string
  number: OfferArrow['number']
  /** Whether the arrow belongs to the current step. An earlier arrow is gray. */
  isCurrent: boolean
}

/** Names the message of an arrow. The label is centered on the point. */
function ArrowLabel({ x, y, text, number, isCurrent }: ArrowLabelProps) {
  const left = x - widthOfArrowLabel(text, number) / 2
  const { ink } = TONES[isCurrent ? 'message' : 'muted']
  const badge = rectCenteredAt({ x: left + BADGE.size / 2, y }, BADGE.size)
  return (
    <>
      {number && <LabeledBox box={badge} shape={{ fill: ink }} text={number} size={13} weight={650} tone="inverse" />}
      <FigureText
        x={left + (number ? BADGE.pitch : 0)}
        y={y}
        text={text}
        font="code"
        weight={isCurrent ? 600 : 450}
        fill={ink}
      />
    </>
  )
}

const MAX_TASK_BLOCK_PITCH = 80

function measureFrameworkTitle({ name, box, lineHeight }: FrameworkShape) {
  const padding = box.width > 180 ? 15 : 9
  const [x, right] = [box.x + padding, box.x + box.width - padding]
  const size = lineHeight > 24 ? 17 : 14
  const title = truncateTextToWidth(name, right - x - size - 7, size)
  return { x, right, size, title, noteWidth: right - x - size - estimateTextWidth(title, size) - 12 }
}

interface FrameworkCardProps {
  framework: FrameworkShape
  hasShortShare: boolean
}

const FrameworkCard = memo(function FrameworkCard({ framework, hasShortShare }: FrameworkCardProps) {
  const { identity, box, lineHeight, lines, status, share, waiting } = framework
  const { x, right, size, title, noteWidth } = measureFrameworkTitle(framework)
  const y = box.y + Math.min(box.height / 2, lineHeight * 0.75)
  const notes = {
    down: ['Crashed'],
    joining: ['not registered', 'joining'],
    member: waiting ?? (hasShortShare ? share.slice(-1) : share),
  }[status]
  // If there is space, a waiting task is a block with the cells that it will fill.
  const demands = lines.flatMap(({ demand }) => demand ?? [])
  const blocksHeight = box.y + box.height - (box.height > 130 ? 7 : 1) - y - size
  const blockPitch = Math.min(MAX_TASK_BLOCK_PITCH, blocksHeight / lines.length)
  const blocksTop = y + size - 2 + Math.min(10, (blocksHeight - blockPitch * lines.length) / 2)
  const blockPadding = blockPitch > 72 ? 17 : 13
  const scale = fitResourceCells(demands, right - x - 10, 9, blockPitch > 68 ? 16 : blockPitch > 58 ? 13 : 10)
  const hasBlocks = demands.length > 0 && heightOfResourceCells(scale) + 28 <= blockPitch
  const { line, ink, tint } = getFrameworkColors(identity)
  return (
    <MesosNodeCard node={framework} box={box}>
      <rect x={x} y={y - size / 2} width={size} height={size} rx={4} fill={getFrameworkFill(identity)} stroke={line} />
      <FigureText {...MESOS_TITLE} x={x + size + 7} y={y} text={title} size={size} />
      <MesosHighlightedText
        isHighlighted={framework.hasShareChanged}
        x={right}
        y={y}
        text={firstTextThatFits(notes, noteWidth, 13) ?? ''}
        size={13}
        weight={status === 'member' ? 650 : 450}
        fill={{ down: TONES.failed.ink, member: ink, joining: TONES.muted.ink }[status]}
        anchor="end"
      />
      {lines.map(({ task, texts, isActive, demand }, i) => {
        const lineY = hasBlocks ? blocksTop + i * blockPitch + blockPadding : y + (i + 1) * lineHeight
        if (hasBlocks && demand)
          return (
            <g key={lineY}>
              <rect
                x={x}
                y={lineY - blockPadding}
                width={right - x}
                height={blockPitch - 4}
                rx={8}
                fill={tint}
                stroke={ink}
              />
              <FigureText
                x={x + 7}
                y={lineY}
                text={texts.map((text) => `${task}: ${text}`)}
                width={right - x - 6}
                size={13.5}
                fill={ink}
                hasBoldPrefix
              />
              <ResourceCells
                x={x + 7}
                y={lineY + (blockPitch - heightOfResourceCells(scale)) / 2 + 9 - blockPadding}
                groups={[{ id: 'task', use: 'task', amount: demand, identity }]}
                scale={scale}
              />
            </g>
          )
        const chip = { x, y: lineY - 10, width: task ? widthOfMesosTaskChip(task) : -7, height: 20 }
        return (
          <g key={lineY}>
            {task && <MesosTaskChip box={chip} label={task} identity={identity} isSolid={isActive} />}
            <FigureText x={x + chip.width + 7} y={lineY} text={texts} width={right - x - chip.width - 3} size={13.5} />
          </g>
        )
      })}
    </MesosNodeCard>
  )
}, areEqualAsJson)

interface TaskCardProps {
  card: TaskCardShape
  layout: MesosStageLayout
  /** Whether the offer and the reply are numbered, so that the launch is the third step. */
  isNumbered: boolean
  onOpen: ClusterFigureProps['onOpenMessage']
}

/** Draws tasks that are in flight to an agent. Once the master has forwarded them, their message draws the path behind them. */
function TaskCard({ card, layout, isNumbered, onOpen }: TaskCardProps) {
  const { place, launches, identity, titles, amount, box, scale } = card
  const [{ record, look, isForwarded }] = launches
  const { ink, tint } = getFrameworkColors(identity)
  const [x, width] = [box.x + TASK_CARD_PADDING, box.width - 2 * TASK_CARD_PADDING + 6]
  const words = formatResourcesInWords(amount)
  // A narrow card has a line for each resource.
  const lines =
    estimateTextWidth(words, 13) <= width + 4
      ? [words]
      : resourceKindsOf(amount).map((kind) => formatAmountInWords(kind, resourceAmount(amount, kind)))
  const cellsBottom = place.middle + heightOfResourceCells(scale) / 2
  const spaceBelow = box.y + box.height - cellsBottom
  const agentRight = place.box.x + place.box.width
  const source = layout.frameworks.get(identity.name) ?? layout.master
  const isLanding = isForwarded && look.arrives && launches.length === 1
  const open = (event: MouseEvent) => {
    event.preventDefault()
    onOpen?.(record.id, { x: event.clientX, y: event.clientY })
  }
  return (
    <>
      <g data-sent-now={look.sentNow}>
        {!isForwarded && (
          <path
            {...(layout.isWide ? paintLine('message', 3.5) : PATH_AHEAD_PAINT)}
            d={`M${layout.master.x} ${place.middle}H${box.x + box.width}`}
          />
        )}
        <MesosDottedArrow
          from={{ x: box.x, y: place.middle }}
          to={{ x: agentRight + MESOS_ARROW.gap, y: place.middle }}
        />
        {isNumbered && box.x - agentRight > widthOfArrowLabel('run', 3) + 10 && (
          <ArrowLabel x={(agentRight + box.x) / 2} y={place.middle - 20} text="run" number={3} isCurrent />
        )}
      </g>
      <MesosMovingShapes
        during={isLanding ? 'landing' : !isForwarded && look.sentNow && 'settingOut'}
        offset={isLanding ? { x: card.destinationX - x, y: 0 } : { x: source.x - box.x, y: source.y - box.y }}
      >
        {/* biome-ignore lint/a11y/noStaticElementInteractions: keyboard users reach messages through the list of messages */}
        <g
          className={styles.clickable}
          data-task-card={place.name}
          data-message={record.id}
          onClick={open}
          onContextMenu={open}
        >
          <rect {...box} rx={13} fill={tint} stroke={ink} strokeWidth={2.5} />
          <FigureText
            {...MESOS_TITLE}
            x={x}
            y={(box.y + place.cellsAt.y) / 2 + 1}
            text={titles}
            width={width}
            size={box.height > 110 ? 17 : 14}
          />
          <ResourceCells
            x={x}
            y={place.middle - heightOfResourceCells(scale) / 2}
            groups={[{ id: 'task', use: 'task', amount, identity }]}
            scale={scale}
          />
          {spaceBelow >= 15 * lines.length + 3 &&
            lines.map((line, i) => (
              <FigureText
                key={line}
                x={x}
                y={cellsBottom + spaceBelow / 2 - 2 + 15 * (i - (lines.length - 1) / 2)}
                text={[line]}
                width={width + 4}
                size={13}
                weight={550}
                fill={ink}
              />
            ))}
        </g>
      </MesosMovingShapes>
    </>
  )
}
