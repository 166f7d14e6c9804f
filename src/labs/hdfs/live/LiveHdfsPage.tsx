import { liveHdfsTopic } from '../../../page-models/live/topics/hdfs.ts'
import type { LabPageProps } from '../../lab.ts'
import { LiveLegend } from '../../live/LiveControls.tsx'
import { type LiveFigureProps, LivePage } from '../../live/LivePage.tsx'
import { describeLossInSandbox } from './describeNamenode.ts'
import { LiveHdfsCluster } from './LiveHdfsCluster.tsx'
import styles from './LiveHdfsPage.module.css'

const CONCLUSION =
  'Your file outlives its disks. Three replicas survive two failures at once. The timeout outlasts a restart, but repair still ends before the next failure.'

export function LiveHdfsPage(props: LabPageProps) {
  return (
    <LivePage
      {...props}
      title="Live cluster"
      topic={liveHdfsTopic}
      conclusion={CONCLUSION}
      concludeSandbox={describeLossInSandbox}
      hasOwnVerdict
      hasOwnFailures
      Figure={LiveHdfsCluster}
      Legend={Marks}
    />
  )
}

function Marks({ snapshot }: LiveFigureProps<unknown>) {
  return (
    <LiveLegend
      items={[
        [styles.atRiskKey, 'Too few replicas'],
        [styles.lostKey, snapshot.settings.failures ? 'Lost, then replaced with new data' : 'Lost'],
        [styles.copyKey, 'Repair copy'],
        [styles.wastedKey, 'Wasted copy'],
      ]}
    />
  )
}
