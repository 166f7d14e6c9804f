import type { MesosWaitingRun } from '../../../../page-models/mesos/design/waitingRuns.ts'
import { getMesosOperationsAbout } from '../../../../protocols/mesos/result.ts'
import { mesosNodesWithRole } from '../../../../protocols/mesos/world.ts'
import { isNarrowBox } from '../../../../scene/graphics/figureSpace.ts'
import { TimeChart } from '../../../../ui/diagram/TimeChart.tsx'
import { getTimeChartSpacing } from '../../../../ui/diagram/timeChartSpacing.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { buildOfferTimeChart } from '../../layout/offerTimeChart.ts'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import { DESIGN_PANEL_SIZE, type MesosDesignFigure } from './panel.tsx'
import { TaskLengthPlots } from './TaskLengthPlots.tsx'

/** A narrower figure has space only for the time chart. */
const MIN_WIDTH_FOR_PLOTS = 700

const OFFER_LEGEND = [
  { text: 'Timed out', x: 0, fill: 'var(--fail-tint)', stroke: 'var(--fail)' },
  { text: 'Accepted', x: 110, fill: 'var(--ink-2)' },
  { text: 'Still open', x: 215, fill: 'none', stroke: 'var(--ink-3)', strokeDasharray: '3 2' },
]

/** Draws how long Pregel waits, as a time chart of the agents' tasks of length `length_s`, or else of the offers. */
export function buildWaitingFigure(run: MesosWaitingRun, length_s?: number): MesosDesignFigure {
  const { frame, results } = run
  const showsTasks = length_s !== undefined
  const agents = mesosNodesWithRole(frame, 'agent').map(([name]) => name)
  const xAt = (time_us = frame.now_us) => (DESIGN_PANEL_SIZE.width * time_us) / frame.now_us
  const rowHeight = DESIGN_PANEL_SIZE.height / agents.length
  const wait = `${results.hasStarted ? '' : 'more than '}${results.wait_s} s`
  return {
    sentence: showsTasks
      ? `Pregel arrives at a full cluster and *waits ${wait}* until a task of Hadoop ends.`
      : `Hadoop never answers its offers, and Pregel needs 4 s to answer. Pregel ${results.hasStarted ? `*starts after ${wait}*` : '*never starts*'}.`,
    draw: ({ width, height }) => {
      const hasPlots = showsTasks && width >= MIN_WIDTH_FOR_PLOTS
      const chartWidth = hasPlots ? 0.62 * width : width
      const size = { width: chartWidth, height }
      const chart = buildOfferTimeChart(run, {
        isNarrow: isNarrowBox(size),
        showsTasks,
        showsOffers: !showsTasks,
        showsUtilization: showsTasks && !hasPlots,
        watchedFramework: 'Pregel',
        hungFramework: showsTasks ? undefined : 'Hadoop',
      })
      const { margin, labelY, fontSize } = getTimeChartSpacing(size)
      return (
        <>
          <TimeChart size={size} {...chart} />
          {!showsTasks &&
            OFFER_LEGEND.map(({ text, x, ...colors }) => (
              <g key={text} transform={`translate(${x + margin} ${labelY})`}>
                <rect y={-7} width={14} height={14} rx={3} {...colors} />
                <FigureText x={20} y={0} text={text} size={Math.min(15, fontSize)} />
              </g>
            ))}
          {hasPlots && (
            <TaskLengthPlots length_s={length_s} box={{ x: chartWidth, y: 0, width: width - chartWidth, height }} />
          )}
        </>
      )
    },
    panels: [
      getMesosOperationsAbout(frame, showsTasks ? 'task' : 'offer').map(
        ({ id, description, invoked_us, returned_us }) => (
          <rect
            key={id}
            x={xAt(invoked_us)}
            y={rowHeight * ('agent' in description ? agents.indexOf(description.agent) : 1)}
            width={xAt(returned_us) - xAt(invoked_us)}
            height={rowHeight - 12}
            fill={getFillOfExampleFramework(description.framework)}
          />
        ),
      ),
    ],
    table: {
      titles: ['Pregel’s wait', 'CPU utilization'],
      rows: [[wait, `${results.utilizationPercent}%`]],
    },
  }
}
