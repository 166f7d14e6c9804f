import { showErrorNotice, showInfoNotice } from '../../store/notices.ts'

async function capture(diagram: HTMLElement, title: string): Promise<Blob> {
  const { captureElementImage, encodePng } = await import('../export/stageImage.ts')
  // The capture reads the page before its first `await`, so the user never sees this look.
  diagram.toggleAttribute('data-copying', true)
  const image = captureElementImage(diagram, title)
  diagram.toggleAttribute('data-copying', false)
  return encodePng(await image)
}

/** Copies the whole diagram, including the parts that are scrolled out of view. */
export async function copyAsPicture(diagram: HTMLElement, title: string): Promise<void> {
  try {
    // Safari allows the clipboard only directly after a click, so it gets a promise of the picture.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': capture(diagram, title) })])
    showInfoNotice('Picture copied', [])
  } catch {
    showErrorNotice('The browser blocked access to the clipboard', [
      'To save a picture, choose Share, and then Export.',
    ])
  }
}
