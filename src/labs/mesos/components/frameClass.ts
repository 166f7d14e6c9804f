import styles from './MesosFigure.module.css'

/** Returns the CSS classes for the border of a selectable box, which shows the node's status. */
export function getMesosNodeCssClasses(
  status: 'member' | 'joining' | 'down',
  active: boolean,
  selected: boolean,
): string {
  return `${styles.frame} ${styles[status]} ${active ? styles.active : ''} ${selected ? styles.selected : ''}`
}
