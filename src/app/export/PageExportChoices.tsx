import type { ReactElement } from 'react'
import { captureShownScreen, runInLightThemePresenterMode } from './captureScreen.ts'
import { ExportChoices } from './ExportChoices.tsx'
import { createDocumentFormats, createImageFormats } from './exportFormats.ts'
import { captureElementImage, rasterizeForSlide } from './stageImage.ts'

/** The export formats for a page that is not a run, such as an experiment. */
export function PageExportChoices(): ReactElement {
  const [title = ''] = document.title.split(' · ')
  const { powerPoint, pdfSlides } = createDocumentFormats(title, async () => {
    const { headline, highlights, altText, picture } = await runInLightThemePresenterMode(() =>
      captureShownScreen(title),
    )
    return [
      {
        topic: headline === title ? '' : title,
        headline,
        highlights,
        altText,
        picture: await rasterizeForSlide(picture),
      },
    ]
  })
  const captureWholePage = async () => {
    const page = document.querySelector('main')
    if (page === null) throw new Error('the page has not loaded yet.')
    return captureElementImage(page, title)
  }
  const choices = [
    { name: 'Image of this page', formats: createImageFormats(captureWholePage) },
    { name: 'One slide', hint: 'Headline and figure, with the current settings', formats: [powerPoint, pdfSlides] },
  ]
  return <ExportChoices title={title} choices={choices} />
}
