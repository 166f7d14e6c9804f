import { type ReactNode, Suspense } from 'react'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import { SessionBeforeDeliveryProvider } from '../presenter/KeyStepScope.tsx'
import styles from './FigureWithMessages.module.css'

const MessagesPanel = lazyComponent(async () => (await import('./MessagesPanel.tsx')).MessagesPanel)

interface FigureWithMessagesProps {
  readonly isShown: boolean
  readonly isOnClock: boolean
  readonly children: ReactNode
}

/** Shows the sequence diagram beside the figure, or in its place if there is no space for both. */
export function FigureWithMessages({ isShown, isOnClock, children }: FigureWithMessagesProps) {
  return (
    <div className={styles.parts} data-has-messages={isShown || undefined}>
      <div className={styles.figure}>{children}</div>
      {isShown && (
        <div className={styles.panel}>
          <SessionBeforeDeliveryProvider>
            <Suspense fallback={<div aria-busy />}>
              <MessagesPanel isOnClock={isOnClock} />
            </Suspense>
          </SessionBeforeDeliveryProvider>
        </div>
      )}
    </div>
  )
}
