import { type FrameworkStyle, getFrameworkFill } from '../model/frameworkStyle.ts'
import styles from './FrameworkSharesPane.module.css'

/** A small square with a framework's color and pattern. */
export function FrameworkSwatch({ style }: { style: FrameworkStyle }) {
  return (
    <svg className={styles.swatch} aria-hidden="true">
      <rect width="100%" height="100%" fill={getFrameworkFill(style)} />
    </svg>
  )
}
