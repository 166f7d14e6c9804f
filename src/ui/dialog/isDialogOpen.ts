const OPEN_DIALOG_SELECTOR =
  'dialog[open], [role=dialog]:not(dialog, [hidden], [data-state=closed]), ' +
  '[role=alertdialog]:not(dialog, [hidden], [data-state=closed]), [role=menu]:not([hidden], [data-state=closed])'

/** Whether any dialog, popup or menu is open. Keys then belong to it, and not to the page behind it. */
export function isDialogOpen(): boolean {
  return document.querySelector(OPEN_DIALOG_SELECTOR) !== null
}
