import type { SchedulerRunResult } from '../../../../experiments/mesos/runScheduler.ts'
import {
  getSchedulerWorkloadByName,
  type SchedulerWorkloadName,
  WORKLOAD_FRAMEWORK_NAMES,
} from '../../../../experiments/mesos/schedulerWorkloads.ts'
import {
  ALL_SCHEDULING_INPUTS,
  MESOS_MASTER_SCHEDULING_INPUTS,
} from '../../../../page-models/mesos/design/schedulerInputs.ts'
import { getSchedulerRunResult } from '../../../../page-models/mesos/schedulers/runs.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { describeTimePerSchedulingDecision, SCHEDULER_RUN_LABELS } from '../schedulers/labels.ts'
import {
  type MesosDesignFigure,
  PANEL_TEXT,
  PanelBox,
  PanelHeading,
  PanelLegendItem,
  straightPanelPath,
} from './panel.tsx'
import { ScheduleGanttPanel } from './ScheduleGanttPanel.tsx'

const FRAMEWORK_INPUTS = ALL_SCHEDULING_INPUTS.filter(({ source }) => source === 'framework')

/** Returns the second panel of a figure about one scheduler: the schedule that the scheduler computes. */
function drawOutputPanel(run: SchedulerRunResult) {
  const { tasks, machines, figures } = run
  const batches = new Set(tasks.map(({ arrived_us }) => arrived_us)).size
  const subtitle = `${tasks.length} tasks arrive in ${batches} batches, on ${machines.length} nodes`
  return (
    <ScheduleGanttPanel
      key="schedule"
      title="Output: the task schedule"
      subtitle={subtitle}
      run={run}
      end_s={figures.makespan_s}
    />
  )
}

/** Shows the inputs of a global scheduler beside the schedule that it computes (CS162 slides 54 to 57). */
export function buildGlobalSchedulerFigure(
  load: SchedulerWorkloadName,
  marksFrameworkInputs: boolean,
): MesosDesignFigure {
  const run = getSchedulerRunResult({ scheduler: 'global', load })
  return {
    sentence: marksFrameworkInputs
      ? `Every framework must supply *${FRAMEWORK_INPUTS.length} of the ${ALL_SCHEDULING_INPUTS.length} inputs*. This makes a global scheduler complex and hard to extend.`
      : `A *global scheduler* knows all jobs and nodes, so it can search for a short schedule. This schedule takes ${run.figures.makespan_s} s.`,
    panels: [<GlobalInputsPanel key="inputs" marksFrameworkInputs={marksFrameworkInputs} />, drawOutputPanel(run)],
    table: {
      titles: ['Input', 'Examples', 'Supplied by'],
      rows: ALL_SCHEDULING_INPUTS.map(({ name, example, source }) => [name, example, `the ${source}`]),
    },
  }
}

function GlobalInputsPanel({ marksFrameworkInputs }: { marksFrameworkInputs: boolean }) {
  return (
    <>
      <PanelHeading title="Inputs" />
      {ALL_SCHEDULING_INPUTS.map(({ name, example, source }, i) => (
        <g key={name} transform={`translate(2 ${46 + i * 81})`}>
          <PanelBox
            look={marksFrameworkInputs && source === 'framework' ? 'marked' : 'inner'}
            width={310}
            height={72}
          />
          <FigureText {...PANEL_TEXT.strong} x={14} y={23} text={name} />
          <FigureText {...PANEL_TEXT.muted} x={14} y={50} text={example} />
          <FigureArrow path={straightPanelPath(314, 36, 52)} width={2.5} />
        </g>
      ))}
      <PanelBox x={370} y={46} width={166} height={396} />
      <FigureText
        {...PANEL_TEXT.title}
        x={453}
        y={228}
        text="Global scheduler"
        width={166}
        maxLines={2}
        anchor="middle"
      />
      <FigureArrow path={straightPanelPath(538, 244, 56)} width={2.5} data-to-next-panel />
    </>
  )
}

/** Shows how Mesos divides the same inputs between the master and the frameworks (CS162 slide 58). */
export function buildTwoLevelSchedulingFigure(load: SchedulerWorkloadName): MesosDesignFigure {
  return {
    sentence: `Mesos schedules on *two levels*. The master needs only ${MESOS_MASTER_SCHEDULING_INPUTS.length} inputs, because each framework places its own tasks.`,
    panels: [<TwoLevelPanel key="levels" />, drawOutputPanel(getSchedulerRunResult({ scheduler: 'mesos', load }))],
    table: {
      titles: ['Input', 'Used by'],
      rows: ALL_SCHEDULING_INPUTS.map(({ name, source }) => [
        name,
        source === 'cluster' ? 'Mesos master' : 'Framework scheduler',
      ]),
    },
  }
}

function TwoLevelPanel() {
  return (
    <>
      <PanelHeading title="Two levels of scheduling" />
      {MESOS_MASTER_SCHEDULING_INPUTS.map(({ name }, i) => (
        <g key={name} transform={`translate(${2 + i * 280} 46)`}>
          <PanelBox look="inner" width={268} height={48} label={name} />
          <FigureArrow path={straightPanelPath(134, 50, 32, 'down')} width={2.5} />
        </g>
      ))}
      <PanelBox x={2} y={130} width={548} height={64} title="Mesos master" />
      <FigureText {...PANEL_TEXT.plain} x={276} y={226} anchor="middle" text="offers free resources" />
      {WORKLOAD_FRAMEWORK_NAMES.map((framework, i) => (
        <g key={framework} transform={`translate(${2 + i * 280} 260)`}>
          <FigureArrow path={straightPanelPath(134, -64, 62, 'down')} width={2.5} />
          <PanelBox width={268} height={184} />
          <PanelLegendItem x={16} y={28} name={framework} label={`${framework} scheduler`} />
          <PanelBox look="marked" x={12} y={54} width={244} height={118} />
          {FRAMEWORK_INPUTS.map(({ name }, row) => (
            <FigureText key={name} {...PANEL_TEXT.plain} x={26} y={79 + row * 34} text={name} />
          ))}
        </g>
      ))}
    </>
  )
}

/** Compares the schedule that offers produce with the schedule of another architecture, on one time axis. */
export function buildScheduleComparisonFigure(
  other: 'global' | 'static',
  load: SchedulerWorkloadName,
): MesosDesignFigure {
  const [left, right] = [
    getSchedulerRunResult({ scheduler: other, load }),
    getSchedulerRunResult({ scheduler: 'mesos', load }),
  ]
  const end_s = Math.max(left.figures.makespan_s, right.figures.makespan_s)
  const decisionTimes = describeTimePerSchedulingDecision(getSchedulerWorkloadByName(load).thinks_s)
  const { name, description } = SCHEDULER_RUN_LABELS[other]
  return {
    sentence: `The same ${right.tasks.length} tasks take *${right.figures.makespan_s} s with Mesos* and ${left.figures.makespan_s} s with ${other === 'global' ? 'a global scheduler' : 'static partitioning'}.`,
    panels: [
      <ScheduleGanttPanel
        key={other}
        title={name}
        subtitle={other === 'global' ? description : decisionTimes}
        run={left}
        end_s={end_s}
      />,
      <ScheduleGanttPanel key="mesos" title="Mesos" subtitle={decisionTimes} run={right} end_s={end_s} showsLocks />,
    ],
    table: {
      titles: ['Architecture', 'Total time', 'Utilization', 'Mean wait'],
      rows: [left, right].map(({ scheduler, figures }) => [
        SCHEDULER_RUN_LABELS[scheduler].name,
        `${figures.makespan_s} s`,
        formatResourceShare(figures.utilization),
        `${figures.meanWait_s.toFixed(1)} s`,
      ]),
    },
  }
}
