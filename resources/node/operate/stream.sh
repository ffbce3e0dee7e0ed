# The command "stream", which deploys and removes the stream of the test event (facts: clients, test stream).
# model/operate/status/teststream.cpp calls it, and model/operate/status/eventclient.cpp sends events with these attributes.

stream=DAS_SETUP_TEST
stream_files="eventstreams/${stream}_1.0.0.json eventsink/$stream.xml eventreceivers/$stream.xml"

# Prints one of the three artifact files that let a server receive test events: the stream, its table or its event receiver. The
# table's primary key is the node name, so it keeps only one test event per node. The event receiver gets a unique name, because
# reusing a name makes a pair of receivers lose events (facts: clients, test stream in a pair).
print_stream_file() { # PATH
    case $1 in
    eventstreams/*) cat <<FILE ;;
{
  "name": "$stream",
  "version": "1.0.0",
  "description": "The test event of DAS Setup. You can delete this stream.",
  "payloadData": [{"name": "receiver", "type": "STRING"}, {"name": "token", "type": "STRING"}]
}
FILE
    eventsink/*) cat <<FILE ;;
<EventStoreConfiguration>
    <Source><StreamId>$stream:1.0.0</StreamId></Source>
    <RecordStoreName>EVENT_STORE</RecordStoreName>
    <TableSchema>
        <ColumnDefinition>
            <Name>receiver</Name><Type>STRING</Type><IsPrimaryKey>true</IsPrimaryKey><EnableIndexing>false</EnableIndexing>
        </ColumnDefinition>
        <ColumnDefinition>
            <Name>token</Name><Type>STRING</Type><IsPrimaryKey>false</IsPrimaryKey><EnableIndexing>true</EnableIndexing>
        </ColumnDefinition>
    </TableSchema>
</EventStoreConfiguration>
FILE
    eventreceivers/*) cat <<FILE ;;
<eventReceiver name="${stream}_$deployment" statistics="disable" trace="disable" xmlns="http://wso2.org/carbon/eventreceiver">
    <from eventAdapterType="wso2event"/>
    <mapping customMapping="disable" type="wso2event"/>
    <to streamName="$stream" version="1.0.0"/>
</eventReceiver>
FILE
    esac
}

# Installs the three artifact files that the server needs to receive a test event. Each file is written elsewhere and then moved
# into the deployment folder, so that the server never sees a half-written file.
install_stream() {
    artifacts=$server_home/$artifact_path
    partial=${artifacts%/*}/das-setup-stream.$$
    [ -d "$artifacts" ] || refuse "$artifacts is missing"
    for path in $stream_files; do
        [ ! -e "$artifacts/$path" ] || continue # Several nodes can share the folder.
        if ! reason=$({ mkdir -p -- "$artifacts/${path%/*}" && print_stream_file "$path" >"$partial" &&
            mv -- "$partial" "$artifacts/$path"; } 2>&1); then
            rm -f -- "$partial"
            print_error "$artifacts/$path could not be written: ${reason##*: }"
            return 3
        fi
    done
}

remove_stream() { # FOLDER, or nothing for all files
    exit_code=0
    for path in $stream_files; do
        [ -z "$1" ] || [ "${path%/*}" = "$1" ] || continue
        file=$server_home/$artifact_path/$path
        if ! reason=$(rm -f -- "$file" 2>&1); then
            print_error "$file could not be deleted: ${reason##*: }"
            exit_code=3
        fi
    done
    return "$exit_code"
}

# Searches the server's log and prints which artifacts for the test event (stream, sink and receiver) are deployed, and the last
# error about them.
print_stream_state() {
    [ -r "$home/$log" ] || refuse "$home/$log cannot be read"
    grep -a -F -e "$stream" -e 'Starting WSO2 Carbon...' "$home/$log" | awk '
        /Starting WSO2 Carbon/ { stream = sink = receiver = 0; error = "" }
        /Stream definition is deployed successfully/ { stream = 1 }
        /Stream Definition was undeployed successfully/ { stream = 0; error = "" }
        /Deployed successfully analytics event store/ { sink = 1 }
        /Undeploying analytics event store/ { sink = 0 }
        /successfully deployed and in active state/ { receiver = 1 }
        /Event Receiver undeployed successfully|in inactive state/ { receiver = 0 }
        / ERROR / { error = $0 }
        END {
            if (stream) print "deployed=eventstreams"
            if (sink) print "deployed=eventsink"
            if (receiver) print "deployed=eventreceivers"
            if (error != "") print "log=" substr(error, 1, 400)
        }'
}

run_stream() {
    find_home
    case $file_action in
    install) call_as_owner install_stream ;;
    undo) call_as_owner remove_stream "$only_folder" ;;
    *) call_as_owner print_stream_state ;;
    esac
}
