import { EyeOff } from 'lucide-react'
import type { HTMLAttributes } from 'react'
import styles from './HiddenAnswerPlaceholder.module.css'

/** A placeholder for content that is hidden while the user makes a prediction. */
export function HiddenAnswerPlaceholder({ className = '', children, ...rest }: HTMLAttributes<HTMLDivElement>) {
  return (
    <div className={`${styles.cover} ${className}`} {...rest}>
      <span>
        <EyeOff size={16} /> {children}
      </span>
    </div>
  )
}
