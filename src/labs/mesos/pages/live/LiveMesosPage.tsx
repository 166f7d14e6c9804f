import { createArray } from '../../../../engine/text/collections.ts'
import type { LiveMesosFigureState } from '../../../../page-models/live/systems/LiveMesos.ts'
import { liveMesosTopic } from '../../../../page-models/live/topics/mesos.ts'
import type { LabPageProps } from '../../../lab.ts'
import { LiveLegend } from '../../../live/LiveControls.tsx'
import { LiveNodeRows } from '../../../live/LiveNodes.tsx'
import { type LiveFigureProps, LivePage } from '../../../live/LivePage.tsx'
import styles from './LiveMesosPage.module.css'

type Props = LiveFigureProps<LiveMesosFigureState>

const FRAMEWORK_CLASSES = { Hadoop: styles.hadoop, Spark: styles.spark }
const MAX_DRAWN_WAITING_TASKS = 48

export function LiveMesosPage(props: LabPageProps) {
  return <LivePage {...props} topic={liveMesosTopic} Figure={Cluster} Legend={Tasks} />
}

function Tasks() {
  return (
    <LiveLegend
      items={[
        [styles.hadoop, 'Task of a large job'],
        [styles.spark, 'Task of a small job'],
        [styles.free, 'Free CPU'],
      ]}
    />
  )
}

function Cluster({ snapshot: { nodes, figure }, incidentLabel }: Props) {
  const queues = (['Hadoop', 'Spark'] as const).map((name) => (
    <div key={name} className={styles.queue}>
      <p>
        <b>{name}</b> tasks waiting:&nbsp;{figure.waitingTasks[name]}
      </p>
      {createArray(Math.min(figure.waitingTasks[name], MAX_DRAWN_WAITING_TASKS), (i) => (
        <i key={i} className={FRAMEWORK_CLASSES[name]} />
      ))}
    </div>
  ))
  const footer = <div className={styles.caption}>Each box is a CPU. {incidentLabel}</div>
  return (
    <LiveNodeRows nodes={nodes} header={queues} footer={footer}>
      {({ id, condition }) => (
        <div className={styles.cpus}>
          {createArray(figure.cpusPerAgent, (cpu) => {
            const task = figure.tasks.find((other) => other.agent === id && other.cpu === cpu)
            const isBlocked = figure.waitingTasks.Spark > 0 && figure.shortOfMemory.includes(id)
            if (condition === 'down') return <div key={cpu} className={styles.down} />
            if (task === undefined)
              return (
                <div key={cpu} className={styles.free}>
                  {isBlocked && 'memory full'}
                </div>
              )
            const { framework, started_s, ends_s } = task
            const remaining = Math.max(0, ends_s - figure.now_s) / (ends_s - started_s)
            return (
              <div key={`${cpu} ${started_s}`} className={FRAMEWORK_CLASSES[framework]}>
                <i style={{ scale: `${remaining} 1` }} />
                <span>{framework}</span>
              </div>
            )
          })}
        </div>
      )}
    </LiveNodeRows>
  )
}
