import { isFailureRoundUrl } from '../../../engine/lecture/lecture.ts'
import { liveHdfsTopic } from '../../../page-models/live/topics/hdfs.ts'
import { useLectureTask } from '../../../store/presentedStop.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import type { LabPageProps } from '../../lab.ts'
import { LiveLegend } from '../../live/LiveControls.tsx'
import { type LiveFigureProps, LivePage } from '../../live/LivePage.tsx'
import { describeLossInSandbox } from './describeNamenode.ts'
import { FailureRoundPage } from './FailureRoundPage.tsx'
import { LiveHdfsCluster } from './LiveHdfsCluster.tsx'
import styles from './LiveHdfsPage.module.css'

const CONCLUSION =
  'Your file outlives its disks. Three replicas survive two failures at once. The timeout outlasts a restart, but repair still ends before the next failure.'

/** In a chapter's sandbox, nothing distracts from the student's own crashes. */
const SANDBOX_TOPIC = {
  ...liveHdfsTopic,
  sliders: liveHdfsTopic.sliders.map((slider) => (slider.isSwitch ? { ...slider, stops: [0] } : slider)),
}

export function LiveHdfsPage(props: LabPageProps) {
  const isSandbox = !usePermissions().canExplore && props.urlState.split('&').includes('failures=0')
  // A task about a round stays on screen if the student follows a link to the endless system.
  const taskUrl = String(useLectureTask()?.at)
  if ([props.urlState, taskUrl].some(isFailureRoundUrl)) return <FailureRoundPage {...props} />
  return (
    <LivePage
      {...props}
      title="Live cluster"
      topic={isSandbox ? SANDBOX_TOPIC : liveHdfsTopic}
      conclusion={CONCLUSION}
      concludeSandbox={describeLossInSandbox}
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
        [styles.lostKey, snapshot.settings.failures ? 'Lost, then new data' : 'Lost'],
        [styles.copyKey, 'Repair copy'],
        [styles.wastedKey, 'Wasted copy'],
      ]}
    />
  )
}
