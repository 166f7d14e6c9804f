import type { MesosWaitingRun } from '../../../../page-models/mesos/design/waitingRuns.ts'
import { getMesosOperationsAbout } from '../../../../protocols/mesos/result.ts'
import { mesosNodesWithRole } from '../../../../protocols/mesos/world.ts'
import { OfferTimeChart } from '../../components/OfferTimeChart.tsx'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import { DESIGN_PANEL_SIZE, type MesosDesignFigure } from './panel.tsx'

/** Draws how long Pregel waits, as the lab's time chart of the agents' tasks or of the master's offers. */
export function buildWaitingFigure(run: MesosWaitingRun, subject: 'task' | 'offer'): MesosDesignFigure {
  const { frame, results } = run
  const showsTasks = subject === 'task'
  const agents = mesosNodesWithRole(frame, 'agent').map(([name]) => name)
  const xAt = (time_us = frame.now_us) => (DESIGN_PANEL_SIZE.width * time_us) / frame.now_us
  const rowHeight = DESIGN_PANEL_SIZE.height / agents.length
  const wait = `${results.hasStarted ? '' : 'more than '}${results.wait_s} s`
  return {
    sentence: showsTasks
      ? `Pregel arrives at a full cluster and *waits ${wait}* until a task of Hadoop ends.`
      : `Hadoop never answers its offers, and Pregel needs 4 s to answer. Pregel ${results.hasStarted ? `*starts after ${wait}*` : '*never starts*'}.`,
    draw: (size) => (
      <OfferTimeChart
        opened={run}
        {...{ size, showsTasks }}
        showsOffers={!showsTasks}
        showsUtilization={showsTasks}
        watchedFramework="Pregel"
      />
    ),
    panels: [
      getMesosOperationsAbout(frame, subject).map(({ id, description, invoked_us, returned_us }) => (
        <rect
          key={id}
          x={xAt(invoked_us)}
          y={rowHeight * ('agent' in description ? agents.indexOf(description.agent) : 1)}
          width={xAt(returned_us) - xAt(invoked_us)}
          height={rowHeight - 12}
          fill={getFillOfExampleFramework(description.framework)}
        />
      )),
    ],
    table: {
      titles: ['Pregel’s wait', 'CPU utilization'],
      rows: [[wait, `${results.utilizationPercent}%`]],
    },
  }
}
