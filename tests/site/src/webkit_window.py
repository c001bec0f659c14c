"""A browser window for WebKitWebDriver, with the features that MiniBrowser lacks.

    webkit_window.py FOLDER

The first tab stays empty, and the others are closed after each test. All data is stored in FOLDER.
Console messages and failed requests are written to FOLDER/console. Each connection to the socket
FOLDER/control sends one command as a line of JSON, and receives "done" when it has been executed.
"""

import json
import os
import sys

import gi

gi.require_version("Gdk", "3.0")
gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gdk, Gio, GLib, Gtk, WebKit2  # noqa: E402

SIZE = (1440, 900)
folder = sys.argv[1]

# Web processes write console messages to standard output, which they inherit from this process.
console = open(os.path.join(folder, "console"), "w", buffering=1)
os.dup2(console.fileno(), 1)
os.dup2(console.fileno(), 2)

context = WebKit2.WebContext(
    website_data_manager=WebKit2.WebsiteDataManager(
        base_data_directory=folder, base_cache_directory=folder
    )
)
context.set_automation_allowed(True)

settings = WebKit2.Settings(
    enable_write_console_messages_to_stdout=True,
    enable_developer_extras=True,
    hardware_acceleration_policy=WebKit2.HardwareAccelerationPolicy.NEVER,
)
content = WebKit2.UserContentManager()
tabs = Gtk.Stack()
window = Gtk.Window(decorated=False)
window.set_default_size(*SIZE)
window.add(tabs)


# The errors of requests that were canceled because the page was left.
CANCELED = [
    (WebKit2.network_error_quark(), WebKit2.NetworkError.CANCELLED),
    (
        WebKit2.policy_error_quark(),
        WebKit2.PolicyError.FRAME_LOAD_INTERRUPTED_BY_POLICY_CHANGE,
    ),
]


def watch(_, resource, request):
    uri = request.get_uri()

    def answered(resource, _):
        answer = resource.get_response()
        if answer and answer.get_status_code() >= 400:
            print(f"LOAD {answer.get_status_code()}: {uri}", file=console)

    def failed(_, error):
        if not any(error.matches(*canceled) for canceled in CANCELED):
            print(f"LOAD {error.message}: {uri}", file=console)

    resource.connect("notify::response", answered)
    resource.connect("failed", failed)


def open_view(*_):
    views = tabs.get_children()
    # The first tab of each test reuses the empty tab's web process, because starting one costs a third
    # of the machine. Further tabs have their own process, as in Safari.
    of = {"related_view": views[0]} if len(views) == 1 else {"web_context": context}
    view = WebKit2.WebView(
        **of,
        settings=settings,
        user_content_manager=content,
        is_controlled_by_automation=True,
    )
    view.connect("resource-load-started", watch)
    view.connect("close", close)
    view.show()
    tabs.add(view)
    show(len(tabs.get_children()) - 1)
    if not window.get_visible():
        window.show_all()
        # The display has no window manager that would focus the window.
        window.get_window().focus(Gdk.CURRENT_TIME)
    return view


def close(view):
    """Destroys a closed tab, whose process would otherwise keep running its page."""
    tabs.remove(view)
    GLib.idle_add(view.destroy)


def begin(_, session):
    about = WebKit2.ApplicationInfo()
    about.set_name("webkit_window")
    session.set_application_info(about)
    session.connect("create-web-view", open_view)


context.connect("automation-started", begin)


def add_init_script(script):
    frames = WebKit2.UserContentInjectedFrames.ALL_FRAMES
    start = WebKit2.UserScriptInjectionTime.START
    content.add_script(WebKit2.UserScript.new(script, frames, start))


def resize(width, height):
    window.resize(width, height)


def show(number):
    """Shows the tab with this zero-based index. The pages of the other tabs become hidden."""
    view = tabs.get_children()[number]
    tabs.set_visible_child(view)
    view.grab_focus()


def emulate_media(feature, value):
    look = Gtk.Settings.get_default()
    if feature == "prefers-color-scheme":
        look.set_property("gtk-application-prefer-dark-theme", value == "dark")
    elif feature == "prefers-reduced-motion":
        look.set_property("gtk-enable-animations", value != "reduce")
    else:
        raise ValueError(feature)


def screenshot(file):
    surface = window.get_window()
    seen = Gdk.pixbuf_get_from_window(surface, 0, 0, surface.get_width(), surface.get_height())
    seen.savev(file, "png", [], [])


def reset():
    """Removes a test's init scripts, preferences and stored data."""
    content.remove_all_scripts()
    emulate_media("prefers-color-scheme", "light")
    emulate_media("prefers-reduced-motion", "no-preference")
    # Skip service workers, which take three seconds to clear: each test's server has its own port, so
    # no test sees another's. Skip tracking prevention data too, which pages cannot see and which can
    # take more than twenty seconds.
    types = WebKit2.WebsiteDataTypes
    kinds = types.ALL ^ (types.SERVICE_WORKER_REGISTRATIONS | types.ITP)
    waiting = GLib.MainLoop()
    data = context.get_website_data_manager()
    data.clear(kinds, 0, None, lambda *_: waiting.quit())
    waiting.run()


COMMANDS = {
    "reset": reset,
    "add_init_script": add_init_script,
    "resize": resize,
    "emulate_media": emulate_media,
    "show": show,
    "screenshot": screenshot,
}


def handle_command(_, connection, __):
    lines = Gio.DataInputStream.new(connection.get_input_stream())
    command, *arguments = json.loads(lines.read_line_utf8(None)[0])
    COMMANDS[command](*arguments)
    connection.get_output_stream().write(b"done\n", None)
    connection.close(None)


service = Gio.SocketService()
service.add_address(
    Gio.UnixSocketAddress.new(os.path.join(folder, "control")),
    Gio.SocketType.STREAM,
    Gio.SocketProtocol.DEFAULT,
    None,
)
service.connect("incoming", handle_command)
service.start()
Gtk.main()
