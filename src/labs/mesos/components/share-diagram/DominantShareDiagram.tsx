import { memo } from 'react'
import { areEqualAsJson } from '../../../../engine/record/difference.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { MesosNodeAppearance } from '../../layout/agentShapes.ts'
import type { DominantShareDiagramLayout } from '../../layout/dominantShareDiagram.ts'
import { formatMesosMasterTitle } from '../../text.ts'
import { MesosLabel, MesosTitle } from '../figureParts.tsx'
import styles from '../MesosFigure.module.css'
import { ResourceShareBar } from './ResourceShareBar.tsx'
import { ShareBracket } from './ShareBracket.tsx'
import { WaitingTaskQueue } from './WaitingTaskQueue.tsx'

interface DominantShareDiagramProps {
  diagram: DominantShareDiagramLayout
  /** Undefined if the bars add up several agents. */
  agent: MesosNodeAppearance | undefined
  master: MesosNodeAppearance
}

/** Explains DRF: the shares start on one line, and the framework with the shortest share launches the next task. */
export const DominantShareDiagram = memo(function DominantShareDiagram({
  diagram,
  agent,
  master,
}: DominantShareDiagramProps) {
  const { bars, queues, brackets, captions, isEqual } = diagram
  const masterTitles = [formatMesosMasterTitle(master.name), 'Master']
  const isComparing = diagram.ranksByShare && brackets.length > 0
  const masterNotes =
    master.status === 'down' ? ['crashed'] : isComparing ? ['compares', 'shares'] : ['makes', 'offers']
  return (
    <g data-dominant-shares="" data-equal={isEqual}>
      {agent && <NodeCaption node={agent} box={captions.agent} />}
      <NodeCaption node={master} box={captions.master} titles={masterTitles} lines={masterNotes} />
      {brackets.map((row) => (
        <ShareBracket key={row.framework.name} row={row} diagram={diagram} />
      ))}
      {queues.map((row) => (
        <WaitingTaskQueue key={row.framework.name} row={row} diagram={diagram} />
      ))}
      {bars.map((bar) => (
        <ResourceShareBar key={bar.kind} bar={bar} diagram={diagram} agentName={agent?.name} />
      ))}
    </g>
  )
}, areEqualAsJson)

interface NodeCaptionProps {
  node: MesosNodeAppearance
  box: PixelRect
  titles?: readonly string[]
  lines?: readonly string[]
}

/** A selectable node without a card, because the diagram is about the frameworks. */
function NodeCaption({ node: { name, status, selected }, box, titles = [], lines = [] }: NodeCaptionProps) {
  const isDown = status === 'down'
  const shared = { x: box.x + 4, width: box.width - 4, size: 13, fill: isDown ? 'var(--fail-ink)' : 'var(--ink-3)' }
  return (
    <g className={styles.clickable} data-node={name} data-standing={status}>
      <title>{name}</title>
      <rect {...box} rx={6} fill={isDown ? 'var(--fail-tint)' : 'transparent'} />
      {selected && <rect {...box} rx={6} className={styles.halo} />}
      <g className={styles.caption}>
        <MesosTitle
          {...shared}
          y={box.y + 9}
          text={titles}
          size={box.width > 100 ? 16 : 14}
          fill={isDown ? shared.fill : 'var(--ink-2)'}
        />
      </g>
      {lines.map((line, i) => (
        <MesosLabel key={line} {...shared} y={box.y + 27 + 16 * i} text={[line]} />
      ))}
    </g>
  )
}
