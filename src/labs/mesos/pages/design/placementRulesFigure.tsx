import { getTwoFrameworkRun, getTwoFrameworkStatusAt } from '../../../../page-models/mesos/design/partitionModel.ts'
import { listPlacementRules } from '../../../../page-models/mesos/design/schedulerInputs.ts'
import type { NewFrameworkStage } from '../../../../page-models/mesos/design/urlState.ts'
import styles from './MesosDesignPage.module.css'
import {
  DESIGN_PANEL_SIZE,
  type MesosDesignFigure,
  PANEL_NODE_SIZE,
  PanelArrow,
  PanelHeading,
  PanelLegendItem,
  PanelNode,
  PanelText,
} from './panel.tsx'

type Rules = ReturnType<typeof listPlacementRules>

const SENTENCES: Readonly<Record<NewFrameworkStage, string>> = {
  absent: 'A *global scheduler* places every task, so it implements the placement rule of every framework.',
  arrived: 'MPI has *a new placement rule*, which the global scheduler does not implement.',
  supported: 'To support MPI, *the global scheduler must change*, although all frameworks depend on it.',
}
const ROW_HEIGHT = 70
const topOfRow = (row: number) => 50 + row * (ROW_HEIGHT + 8)

/** Shows why a global scheduler grows with every framework that it supports. */
export function buildPlacementRulesFigure(mpi: NewFrameworkStage, now_s: number, isMesos = false): MesosDesignFigure {
  const rules = listPlacementRules(mpi)
  return {
    sentence: isMesos ? 'In Mesos, *each framework applies its own rule*.' : SENTENCES[mpi],
    panels: [
      <FrameworksPanel key="frameworks" rules={rules} />,
      <SchedulerPanel key="scheduler" rules={rules} now_s={now_s} isMesos={isMesos} />,
    ],
    phoneHeights: [topOfRow(rules.length), DESIGN_PANEL_SIZE.height],
    table: {
      titles: ['Framework', 'Placement rule', 'In the global scheduler'],
      rows: rules.map(({ name, rule, isSupported }) => [name, rule, isSupported && !isMesos ? 'Yes' : 'No']),
    },
  }
}

function FrameworksPanel({ rules }: { rules: Rules }) {
  return (
    <>
      <PanelHeading title="Frameworks and their placement rules" />
      {rules.map(({ name, rule, isSupported }, row) => (
        <g key={name} transform={`translate(2 ${topOfRow(row)})`}>
          <rect className={isSupported ? styles.box : styles.marked} width={500} height={ROW_HEIGHT} rx={12} />
          <PanelLegendItem x={16} y={22} name={name} />
          <PanelText x={16} y={51} variant="muted">
            {rule}
          </PanelText>
          {isSupported && <PanelArrow x={504} y={ROW_HEIGHT / 2} length={116} toNextPanel />}
        </g>
      ))}
    </>
  )
}

function SchedulerPanel({ rules, now_s, isMesos }: { rules: Rules; now_s: number; isMesos: boolean }) {
  const { nodes } = getTwoFrameworkStatusAt(getTwoFrameworkRun('Pregel', 'mesos'), now_s)
  return (
    <>
      <rect className={styles.box} x={2} y={2} width={578} height={284} rx={14} />
      <PanelText x={291} y={26} variant="title" anchor="middle">
        {isMesos ? 'Mesos master' : 'Global scheduler'}
      </PanelText>
      {isMesos && (
        <PanelText x={291} y={163} anchor="middle">
          No rules, only a list of free resources
        </PanelText>
      )}
      {rules.map(
        ({ name, isNew, isSupported }, row) =>
          isSupported &&
          !isMesos && (
            <g key={name} transform={`translate(16 ${topOfRow(row)})`}>
              <rect className={isNew ? styles.marked : styles.inner} width={550} height={ROW_HEIGHT} rx={10} />
              <PanelLegendItem
                x={16}
                y={ROW_HEIGHT / 2}
                name={name}
                label={`${isNew ? 'New code' : 'Code'} for ${name}’s rule`}
              />
            </g>
          ),
      )}
      {nodes.map(({ name, tasks }, i) => (
        <g key={name} transform={`translate(${2 + i * 148} 0)`}>
          <PanelArrow x={PANEL_NODE_SIZE / 2} y={286} length={28} down />
          <PanelNode x={0} y={314} tasks={tasks} />
        </g>
      ))}
    </>
  )
}
