import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { HeartbeatDots } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { FigureCard } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { formatMesosMasterTitle } from '../text.ts'
import { AgentMapOutlines } from './agent-map/AgentMap.tsx'
import { getCardPropsOfNode, MESOS_TITLE } from './figureParts.tsx'
import { MesosAgentCard } from './MesosAgentCard.tsx'
import styles from './MesosFigure.module.css'
import { fitsLongShare, MesosFrameworkCard } from './MesosFrameworkCard.tsx'
import { type MesosFigureProps, MesosMasterCard } from './MesosMasterCard.tsx'
import { MesosTaskCard } from './MesosTaskCard.tsx'
import type { MesosMessageOpener } from './messageHandlers.ts'
import { OfferBand } from './OfferBand.tsx'
import { DominantShareDiagram } from './share-diagram/DominantShareDiagram.tsx'

interface ClusterFigureProps extends MesosFigureProps {
  onOpenMessage?: MesosMessageOpener | undefined
}

const STANDBY_ROLE_HEIGHT = 16

/** Draws the agents, the master and the frameworks, in figure units. Messages and offers are drawn separately. */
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
  const { layout, agentSummary, heartbeats } = scene
  const { master, agentArea } = layout
  const [firstFramework] = layout.frameworks.values()
  // In a lesson, the add buttons end the headings' lines.
  const addButtons = layout.addRow ? undefined : scene.addButtons
  const isPlacing = scene.frameworks.some(
    ({ name, draggableTasks }) => name === scene.awaitedAnswer?.framework && draggableTasks.length > 0,
  )
  // All cards write their shares in the same form.
  const hasShortShares = !scene.frameworks.every(fitsLongShare)
  return (
    <>
      {layout.isWide && (
        <>
          <Heading
            box={{ ...agentArea, width: agentArea.width - (addButtons?.agent?.width ?? 0) }}
            title={agentSummary ? '' : 'Agents'}
            notes={
              agentSummary ?? (isPlacing ? ['Drag a task onto an agent.', 'Drop a task here.'] : ['run the tasks'])
            }
          />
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
            <Heading
              box={{
                ...firstFramework,
                y: master.y,
                width: firstFramework.width - (addButtons?.framework?.width ?? 0),
              }}
              title="Frameworks"
              notes={['place tasks']}
            />
          )}
        </>
      )}
      {heartbeats && <HeartbeatDots routes={heartbeats.routes} interval_us={heartbeats.interval_us} />}
      {heartbeats?.label && (
        <FigureText {...heartbeats.label} text={['heartbeats']} size={13} anchor="middle" tone="message" />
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
      {scene.frameworks.map((framework) => (
        <MesosFrameworkCard key={framework.name} framework={framework} hasShortShare={hasShortShares} />
      ))}
      {scene.standbys.map(({ box, role, ...node }) => {
        const tone = node.status === 'down' ? 'failed' : 'muted'
        const draw = (body: PixelRect) => <BoxText box={body} text={role} size={13} anchor="start" tone={tone} />
        return (
          // In a failover, the new leader trades places with the old leader.
          <g key={node.name} data-arrangement="standby">
            <FigureCard
              {...getCardPropsOfNode(node)}
              box={box}
              title={formatMesosMasterTitle(node.name)}
              bodies={[{ height: STANDBY_ROLE_HEIGHT, draw }]}
            />
          </g>
        )
      })}
      <MesosMasterCard {...props} />
      {scene.taskCards.map((card) => (
        <MesosTaskCard key={card.place.name} card={card} onOpen={onOpenMessage} />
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
