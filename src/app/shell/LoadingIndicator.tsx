import styles from './LoadingIndicator.module.css'

/** Takes the place of a page that is still loading. It appears after a delay, so a fast load does not flicker. */
export const LoadingIndicator = () => <p className={styles.loading}>Loading…</p>
