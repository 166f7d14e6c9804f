import type { RaftScene } from '../scene.ts'
import styles from './figure.module.css'
import { RaftClusterAnnotations } from './RaftClusterAnnotations.tsx'
import { RaftLogs } from './RaftLogs.tsx'
import { RaftMajorities } from './RaftMajorities.tsx'
import { RaftNodes } from './RaftNodes.tsx'

export function RaftFigure({ scene }: { scene: RaftScene }) {
  return (
    <g className={styles.figure} data-key-object>
      <RaftMajorities {...scene} />
      <RaftLogs {...scene} />
      <RaftNodes {...scene} />
      <RaftClusterAnnotations {...scene} />
    </g>
  )
}
