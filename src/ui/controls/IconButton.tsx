import type { ComponentProps } from 'react'

/** An unstyled button whose content is an icon. Its tooltip shows the label and the keyboard shortcut. */
export function IconButton({
  label,
  shortcut,
  ...rest
}: ComponentProps<'button'> & { label: string; shortcut?: string }) {
  return <button type="button" aria-label={label} title={shortcut ? `${label} (${shortcut})` : label} {...rest} />
}
