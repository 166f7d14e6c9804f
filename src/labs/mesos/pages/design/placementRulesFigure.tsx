import { getStatusAtNewRule } from '../../../../page-models/mesos/design/partitionModel.ts'
import { listPlacementRules } from '../../../../page-models/mesos/design/schedulerInputs.ts'
import type { FrameworkWithNewRule, NewFrameworkStage } from '../../../../page-models/mesos/design/urlState.ts'
import styles from './MesosDesignPage.module.css'
import {
  DESIGN_PANEL_SIZE,
  type MesosDesignFigure,
  PanelArrow,
  PanelCpuGrid,
  PanelHeading,
  PanelLegendItem,
  PanelNode,
  PanelText,
} from './panel.tsx'

type Rules = ReturnType<typeof listPlacementRules>
type Status = ReturnType<typeof getStatusAtNewRule>

const listSentences = (newcomer: string): Readonly<Record<NewFrameworkStage, string>> => ({
  absent: 'A *global scheduler* places every task, so it implements the placement rule of every framework.',
  arrived: `${newcomer} has *a new placement rule*, which the global scheduler does not implement.`,
  stuck: `The scheduler starts only some of ${newcomer}’s tasks, so *they hold CPUs but do no work*.`,
  supported: `To support ${newcomer}, *the global scheduler must change*, although all frameworks depend on it.`,
})
const ROW_HEIGHT = 64
const topOfRow = (row: number) => 46 + row * (ROW_HEIGHT + 6)

/** Shows why a global scheduler grows with every framework that it supports. */
export function buildPlacementRulesFigure(
  stage: NewFrameworkStage,
  newcomer: FrameworkWithNewRule,
  isMesos = false,
): MesosDesignFigure {
  const rules = listPlacementRules(stage, newcomer)
  const implemented = stage === 'supported' ? rules : listPlacementRules('absent', newcomer)
  const isStuck = stage === 'stuck'
  const status = getStatusAtNewRule(stage, newcomer)
  return {
    sentence: isMesos ? 'In Mesos, *each framework applies its own rule*.' : listSentences(newcomer)[stage],
    panels: [
      <SchedulerPanel
        key="scheduler"
        rules={implemented}
        rowCount={listPlacementRules('supported', newcomer).length}
        nodes={status.nodes}
        isMesos={isMesos}
        paused={isStuck ? newcomer : undefined}
      />,
      <g key="frameworks">
        <FrameworksPanel rules={rules} isMesos={isMesos} />
        {isStuck && <StuckJob {...status} name={newcomer} />}
      </g>,
    ],
    phoneHeights: [DESIGN_PANEL_SIZE.height, isStuck ? DESIGN_PANEL_SIZE.height : topOfRow(rules.length)],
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
      <rect className={isMarked ? styles.marked : styles.inner} width={470} height={ROW_HEIGHT} rx={10} />
      <PanelLegendItem x={16} y={19} name={name} label={title} />
      <PanelText x={16} y={46} variant="muted">
        {rule}
      </PanelText>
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
              <rect className={styles.box} width={200} height={ROW_HEIGHT} rx={12} />
              <PanelLegendItem x={16} y={ROW_HEIGHT / 2} name={one.name} />
            </>
          )}
          {one.isSupported && (
            <g data-to-next-panel transform="translate(-78 42)">
              <PanelText x={0} y={-18} variant="muted" anchor="middle">
                {isMesos ? 'offers' : 'its tasks'}
              </PanelText>
              <g transform={`scale(${isMesos ? 1 : -1} 1)`}>
                <PanelArrow x={-70} y={0} length={140} />
              </g>
            </g>
          )}
        </g>
      ))}
    </g>
  )
}

/** The newcomer's tasks that have started, and the tasks that they wait for. */
function StuckJob({ running, waiting, name }: Status & { name: string }) {
  const [started = 0, missing = 0] = [running[name], waiting[name]]
  return (
    <g transform="translate(102 287)">
      <PanelText x={0} y={0} variant="strong">
        {started} tasks hold a CPU, but do no work
      </PanelText>
      <PanelCpuGrid x={0} y={18} count={started} columns={started} users={Array(started).fill(name)} paused={name} />
      <PanelText x={0} y={92}>
        They wait for {missing} tasks that have no CPU
      </PanelText>
      <PanelCpuGrid x={0} y={110} count={missing} columns={missing} users={Array(missing).fill(name)} />
    </g>
  )
}

interface SchedulerPanelProps {
  rules: Rules
  rowCount: number
  nodes: Status['nodes']
  isMesos: boolean
  paused: string | undefined
}

function SchedulerPanel({ rules, rowCount, nodes, isMesos, paused }: SchedulerPanelProps) {
  const bottom = topOfRow(rowCount) + 4
  const left = isMesos ? 330 : 82
  const center = (left + 580) / 2
  return (
    <>
      <rect className={styles.box} x={left} y={2} width={580 - left} height={bottom - 2} rx={14} />
      <PanelText x={center} y={24} variant="title" anchor="middle">
        {isMesos ? 'Mesos master' : 'Global scheduler'}
      </PanelText>
      {isMesos
        ? ['No placement rules,', 'only free resources'].map((line, i) => (
            <PanelText key={line} x={center} y={bottom / 2 + 30 * i} anchor="middle">
              {line}
            </PanelText>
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
      <g transform={`translate(365 ${(bottom + 314) / 2}) scale(1 ${isMesos ? -1 : 1})`}>
        <PanelArrow x={0} y={(bottom - 306) / 2} length={306 - bottom} down />
      </g>
      <PanelText x={350} y={(bottom + 314) / 2} variant="muted" anchor="end">
        {isMesos ? 'Machines report free resources' : 'It places every task on a machine'}
      </PanelText>
      {nodes.map(({ name, tasks }, i) => (
        <PanelNode key={name} x={2 + i * 148} y={314} tasks={tasks} paused={paused} />
      ))}
    </>
  )
}
