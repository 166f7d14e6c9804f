import { getStatusAtNewRule } from '../../../../page-models/mesos/design/partitionModel.ts'
import { listPlacementRules } from '../../../../page-models/mesos/design/schedulerInputs.ts'
import type { NewPlacementRuleStage } from '../../../../page-models/mesos/design/urlState.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import {
  DESIGN_PANEL_SIZE,
  type MesosDesignFigure,
  PANEL_TEXT,
  PanelBox,
  PanelCpuGrid,
  PanelHeading,
  PanelLegendItem,
  PanelNode,
  straightPanelPath,
} from './panel.tsx'

type Rules = ReturnType<typeof listPlacementRules>
type Status = ReturnType<typeof getStatusAtNewRule>

const SENTENCES: Readonly<Record<NewPlacementRuleStage, string>> = {
  absent: 'A *global scheduler* places every task, so it implements the placement rule of every framework.',
  arrived: 'Pregel has *a new placement rule*, which the global scheduler does not implement.',
  stuck: 'The scheduler starts only some of Pregel’s tasks, so *they hold CPUs but do no work*.',
  supported: 'To support Pregel’s rule, *the global scheduler must change*, although all frameworks depend on it.',
}
const ROW_HEIGHT = 64
const topOfRow = (row: number) => 46 + row * (ROW_HEIGHT + 6)

/** Shows why a global scheduler grows with every framework that it supports. */
export function buildPlacementRulesFigure(stage: NewPlacementRuleStage, isMesos = false): MesosDesignFigure {
  const rules = listPlacementRules(stage)
  const implemented = stage === 'supported' ? rules : listPlacementRules('absent')
  const showsJob = !isMesos && (stage === 'stuck' || stage === 'supported')
  const status = getStatusAtNewRule(stage)
  return {
    sentence: isMesos ? 'In Mesos, *each framework applies its own rule*.' : SENTENCES[stage],
    panels: [
      <SchedulerPanel
        key="scheduler"
        rules={implemented}
        nodes={status.nodes}
        isMesos={isMesos}
        paused={stage === 'stuck' ? 'Pregel' : undefined}
      />,
      <g key="frameworks">
        <FrameworksPanel rules={rules} isMesos={isMesos} />
        {showsJob && <NewJob {...status} />}
      </g>,
    ],
    stackedHeights: [DESIGN_PANEL_SIZE.height, showsJob ? DESIGN_PANEL_SIZE.height : topOfRow(rules.length)],
    table: {
      titles: ['Framework', 'Placement rule', 'In the global scheduler'],
      rows: rules.map(({ name, rule, isSupported }) => [name, rule, isSupported && !isMesos ? 'Yes' : 'No']),
    },
  }
}

/** A rule looks the same wherever it is, so that the reader sees it move from the scheduler to its framework. */
function RuleBox({ name, rule, title, isMarked }: Rules[number] & { title: string; isMarked: boolean }) {
  return (
    <>
      <PanelBox look={isMarked ? 'marked' : 'inner'} width={470} height={ROW_HEIGHT} />
      <PanelLegendItem x={16} y={19} name={name} label={title} />
      <FigureText {...PANEL_TEXT.muted} x={16} y={46} text={rule} />
    </>
  )
}

function FrameworksPanel({ rules, isMesos }: { rules: Rules; isMesos: boolean }) {
  return (
    <g transform="translate(100 0)">
      <PanelHeading title="Frameworks" />
      {rules.map((one, row) => (
        <g key={one.name} transform={`translate(2 ${topOfRow(row)})`}>
          {isMesos || !one.isSupported ? (
            <RuleBox
              {...one}
              title={isMesos ? `${one.name} applies its own rule` : `${one.name} has a new rule`}
              isMarked={!isMesos}
            />
          ) : (
            <>
              <PanelBox width={200} height={ROW_HEIGHT} />
              <PanelLegendItem x={16} y={ROW_HEIGHT / 2} name={one.name} />
            </>
          )}
          <g data-to-next-panel transform="translate(-78 42)">
            <FigureText {...PANEL_TEXT.muted} x={0} y={-18} anchor="middle" text={isMesos ? 'offers' : 'its tasks'} />
            <g transform={`scale(${isMesos ? 1 : -1} 1)`}>
              <FigureArrow path={straightPanelPath(-70, 0, 140)} width={2.5} />
            </g>
          </g>
        </g>
      ))}
    </g>
  )
}

/** The tasks of Pregel's new job that have started, and the tasks that they wait for. */
function NewJob({ running, waiting }: Status) {
  const [started = 0, missing = 0] = [running.Pregel, waiting.Pregel]
  const tasks = (count: number) => ({ x: 0, count, columns: count, users: Array(count).fill('Pregel') })
  return (
    <g transform="translate(102 287)">
      <FigureText
        {...PANEL_TEXT.strong}
        x={0}
        y={0}
        text={
          missing > 0 ? `${started} tasks hold a CPU, but do no work` : `All ${started} tasks start together and work`
        }
      />
      <PanelCpuGrid y={18} {...tasks(started)} paused={missing > 0 ? 'Pregel' : undefined} />
      <FigureText
        {...PANEL_TEXT.plain}
        x={0}
        y={92}
        text={
          missing > 0
            ? `They wait for ${missing} tasks that have no CPU`
            : `The job waited until ${started} CPUs were free`
        }
      />
      <PanelCpuGrid y={110} {...tasks(missing)} />
    </g>
  )
}

interface SchedulerPanelProps {
  rules: Rules
  nodes: Status['nodes']
  isMesos: boolean
  paused: string | undefined
}

function SchedulerPanel({ rules, nodes, isMesos, paused }: SchedulerPanelProps) {
  const bottom = topOfRow(rules.length) + 4
  const left = isMesos ? 330 : 82
  const center = (left + 580) / 2
  return (
    <>
      <PanelBox x={left} y={2} width={580 - left} height={bottom - 2} />
      <FigureText
        {...PANEL_TEXT.title}
        x={center}
        y={24}
        anchor="middle"
        text={isMesos ? 'Mesos master' : 'Global scheduler'}
      />
      {isMesos
        ? ['No placement rules,', 'only free resources'].map((line, i) => (
            <FigureText
              key={line}
              {...PANEL_TEXT.plain}
              x={center}
              y={bottom / 2 + 30 * i}
              anchor="middle"
              text={line}
            />
          ))
        : rules.map((one, row) => (
            <g key={one.name} transform={`translate(96 ${topOfRow(row)})`}>
              <RuleBox
                {...one}
                title={`${one.isNew ? 'New code' : 'Code'} for ${one.name}’s rule`}
                isMarked={one.isNew}
              />
            </g>
          ))}
      <FigureArrow
        path={straightPanelPath(365, isMesos ? 310 : bottom + 4, 306 - bottom, isMesos ? 'up' : 'down')}
        width={2.5}
      />
      <FigureText
        {...PANEL_TEXT.muted}
        x={350}
        y={(bottom + 314) / 2}
        anchor="end"
        text={isMesos ? 'Machines report free resources' : 'It places every task on a machine'}
      />
      {nodes.map(({ name, tasks }, i) => (
        <PanelNode key={name} x={2 + i * 148} y={314} tasks={tasks} paused={paused} />
      ))}
    </>
  )
}
