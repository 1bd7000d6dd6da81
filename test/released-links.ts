/**
 * Playground links in the formats of released versions, with what each must show. Never change a
 * fragment: users have such links in their notes. Add a link when the format gains something.
 */
export const releasedLinks = [
  // Lockstep 0.4.0 wrote no version into a link.
  {
    fragment:
      '#edit=PU5NasJAGL3K4wPRqhEmy8AstA5lQEfQWFx8m2BHDY1fICYqlG57AC_QW_QC3sSTlMnC5ft_X3QsP5rCU0JRFEWYL6brmcFrUW4_ERgWs0mNm67gsrqpsuLEwtzHW3X_u__6BCrG4-cGpvrii7NnYnkfL-14MjM4lE3FYiWvoXWLoKFYnL8-mS40eq3UgYpfMAgGK8tM9v6ZYs4FajRSMYvWWtOQtqXs8j0lZJ1NETZYnNmkCOUs1rUvXJDaLvr-Bw',
    module: `---- MODULE Clock ----
EXTENDS Naturals
\\* Größe: 12 → "twelve"
VARIABLE hour
Init == hour = 1
Next == hour' = (hour % 12) + 1
InRange == hour \\in 1..12
====`,
    config: 'INIT Init\nNEXT Next\nINVARIANT InRange',
    verdict: 'ok',
  },
  {
    fragment:
      '#edit=TY6xCsIwFEV_5fEWBxtQ3IoZlGYItBFslA5ZglYJpC_FtlAQ_12aODjey-Ge-8Yu3CffYo6MMQbVqbiUAirrCJbCkGi0UEUNyo7Ty_ohg9J1bhwMXQ9neTiWAmZDktwInMMMHDaGVDunuIKlW8PWUN1Z7xOzBx16Q5xzbujfm6Z_Zh36Bd8lEDO8BXq4J-YoldQQlUo0GqJNqvhHaYgi_HwB',
    module: `---- MODULE Main ----
EXTENDS Naturals, Limits
VARIABLE x
Init == x = 0
Next == x' = x + 1
Small == x < Top
====
---- MODULE Limits ----
Top == 3
====`,
    config: 'INIT Init NEXT Next INVARIANT Small',
    verdict: 'violation',
  },
];
