import { sort } from 'd3-array'
import { createArray } from '../../../../engine/text/collections.ts'
import {
  type FrameworkWithOneTaskSize,
  fillClusterByRule,
  MANUAL_OFFER_CLUSTER,
  replayManualOffers,
} from '../../../../page-models/mesos/design/manualOffers.ts'
import { dominantShare, shareOfResource, sumOfResourceShares } from '../../../../protocols/mesos/allocator/modules.ts'
import { nonzeroResourceKinds, resourceAmount } from '../../../../protocols/mesos/resources.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { DominantShareDiagram } from '../../components/share-diagram/DominantShareDiagram.tsx'
import {
  type DominantShareDiagramLayout,
  type FrameworkInShareDiagram,
  layOutShareRows,
} from '../../layout/dominantShareDiagram.ts'
import { getFillOfExampleFramework, getStyleOfExampleFramework } from '../../model/frameworkStyle.ts'
import { formatResourcesInWords } from '../../text.ts'
import styles from './MesosDesignPage.module.css'
import { DESIGN_PANEL_SIZE, type MesosDesignFigure } from './panel.tsx'

/** Draws the result of the user's offers as the lab's dominant share diagram. */
export function buildManualOffersFigure(initials: string): MesosDesignFigure {
  const { frameworks, wronglyServed, isFull } = replayManualOffers(initials)
  // The user works out the shares. They appear only to explain a mistake or the result.
  const showsShares = isFull || wronglyServed !== null
  return {
    sentence: '*You are the master.* Each offer starts one task.',
    ...drawShares(frameworks, false, (diagram) =>
      showsShares ? { ...diagram, showsZeroShares: true } : { ...diagram, brackets: [] },
    ),
  }
}

/** Draws the full cluster under an allocation rule, and compares each framework's tasks with a fixed half. */
export function buildFairnessFigure(...[rule, sizes]: Parameters<typeof fillClusterByRule>): MesosDesignFigure {
  const { frameworks, loser } = fillClusterByRule(rule, sizes)
  return {
    sentence: loser
      ? `With this rule, *${loser} runs fewer tasks* than in a fixed half of the cluster.`
      : 'With this rule, *each framework runs at least as many tasks* as in a fixed half of the cluster.',
    ...drawShares(frameworks, rule === 'sum', (diagram) => ({
      ...diagram,
      measure: rule === 'sum' ? 'sum' : 'larger share',
      // The cards keep their places while the user changes the sizes.
      queues: cardsInOrder(diagram),
      partitions: cardsInOrder(diagram),
      isEqual: false,
    })),
  }
}

const cardsInOrder = ({ queues }: DominantShareDiagramLayout) =>
  sort(queues, ({ framework }) => framework.name).map((row, i) => ({ ...row, box: queues[i]?.box ?? row.box }))

function drawShares(
  frameworks: readonly FrameworkWithOneTaskSize[],
  isSummed: boolean,
  adapt: (diagram: DominantShareDiagramLayout) => DominantShareDiagramLayout,
): Omit<MesosDesignFigure, 'sentence'> {
  const described = frameworks.map(({ name, task, held, share }): FrameworkInShareDiagram => {
    const identity = getStyleOfExampleFramework(name)
    const kind = dominantShare(task, MANUAL_OFFER_CLUSTER).resource
    const fraction = isSummed ? sumOfResourceShares(held, MANUAL_OFFER_CLUSTER) : share
    const shares = nonzeroResourceKinds(task).map((one) => shareOfResource(held, MANUAL_OFFER_CLUSTER, one))
    return {
      name,
      status: 'member',
      identity,
      tasks: createArray(held.cpus / task.cpus, (i) => ({
        label: identity.letters + (i + 1),
        amount: task,
        state: 'allocated',
      })),
      waiting: createArray(3, (i) => identity.letters + (held.cpus / task.cpus + i + 1)),
      demand: task,
      kind,
      held: resourceAmount(held, kind),
      addends: isSummed ? shares : undefined,
      fraction,
      fractionBefore: fraction,
      weight: 1,
      verdict: [],
    }
  })
  const layOut = (size: ElementSize) =>
    layOutShareRows(described, MANUAL_OFFER_CLUSTER, { x: 0, y: 4, width: size.width, height: size.height - 12 })
  return {
    draw(size) {
      const diagram = layOut(size)
      return (
        diagram && (
          <DominantShareDiagram
            diagram={adapt(diagram)}
            agent={undefined}
            master={{ name: 'master', status: 'member' }}
          />
        )
      )
    },
    panels: [
      layOut(DESIGN_PANEL_SIZE)?.bars.map(({ kind, box, slots }) => (
        <g key={kind}>
          <rect className={styles.inner} {...box} />
          {slots.map((slot) => (
            <rect key={slot.label} {...slot.box} fill={getFillOfExampleFramework(slot.framework.name)} />
          ))}
        </g>
      )),
    ],
    table: {
      titles: ['Framework', 'Holds'],
      rows: frameworks.map(({ name, held }) => [name, formatResourcesInWords(held)]),
    },
  }
}
