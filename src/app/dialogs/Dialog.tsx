import type { ComponentProps } from 'react'
import { ModalDialog } from '../../ui/dialog/ModalDialog.tsx'
import { useDialogs } from './dialogStore.ts'

type DialogProps = Omit<ComponentProps<typeof ModalDialog>, 'onClose'> & { onClose?(): void }

/** One of the app's modal dialogs. By default, closing it updates `useDialogs`. */
export function Dialog({ onClose = useDialogs.getState().close, ...props }: DialogProps) {
  return <ModalDialog {...props} onClose={onClose} />
}
