import type { ComponentProps } from 'react'
import styles from './Button.module.css'

/** The standard button. `weight` selects one of three levels of visual emphasis. */
export function Button({
  weight = 'plain',
  className = '',
  ...rest
}: ComponentProps<'button'> & { weight?: 'plain' | 'solid' | 'quiet' }) {
  const tone = weight === 'plain' ? '' : styles[weight]
  return <button type="button" data-weight={weight} {...rest} className={`${styles.button} ${tone} ${className}`} />
}
