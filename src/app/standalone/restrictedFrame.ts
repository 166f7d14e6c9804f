// A course platform may show the single file in a sandboxed iframe, which can forbid storage, forms and downloads.

/** Whether the page is in an iframe that has no origin. A page cannot find out what else its sandbox forbids. */
export const isInSandboxedFrame = (): boolean => window.parent !== window && window.origin === 'null'

/** Without `allow-forms`, the browser fires no `submit` event. The app's forms send nothing, so they need only the event. */
function submitFormsByScript(): void {
  const submit = (form: HTMLFormElement, submitter: HTMLElement | null = null) => {
    if (form.noValidate || form.reportValidity())
      form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true, submitter }))
  }
  HTMLFormElement.prototype.requestSubmit = function (submitter) {
    submit(this, submitter)
  }
  // The Enter key in a field also clicks the form's submit button.
  addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('button') : null
    if (event.defaultPrevented || button?.type !== 'submit' || button.form === null) return
    event.preventDefault()
    submit(button.form, button)
  })
}

/** If the browser refuses to change the URL, the app works without the Back button. */
function ignoreRefusedHistory(): void {
  try {
    history.replaceState(history.state, '', location.hash || undefined)
  } catch {
    history.pushState = history.replaceState = () => {}
  }
}

export function adaptToRestrictedFrame(): void {
  ignoreRefusedHistory()
  if (isInSandboxedFrame()) submitFormsByScript()
}
